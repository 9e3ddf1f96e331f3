import { expect, test } from 'vitest'
import { readBoothKey } from './key.ts'

test.each([
  ['text is trimmed', ' \ta long key\r\n', 'a long key'],
  ['a binary key is not', `${'\xf0'.repeat(63)}\n`, `${'\xf0'.repeat(63)}\n`],
  ['only 64 bytes count', `${'k'.repeat(63)}\n\xf0`, 'k'.repeat(63)],
  ['seven bytes are too few', 'seven..\n', undefined],
  ['white space is no key', ' '.repeat(20), undefined],
])('%s', (_, file, key) => {
  expect(readBoothKey(Buffer.from(file, 'latin1'))).toEqual(key && Buffer.from(key, 'latin1'))
})
