import { createHmac } from 'node:crypto'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { hmac } from './hmac.ts'

const bytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length })

test.each(['md5', 'sha1', 'sha256', 'sha384', 'sha512'] as const)("%s signs as OpenSSL's HMAC does", async name => {
  const keys = fc.constantFrom(1, 63, 64, 65, 127, 128, 129, 256).chain(bytes)
  await fc.assert(
    fc.property(keys, fc.array(fc.nat(300).chain(bytes), { maxLength: 4 }), (key, messages) => {
      expect(messages.map(hmac(name, key))).toEqual(
        messages.map(one => createHmac(name, key).update(one).digest('binary')),
      )
    }),
  )
})
