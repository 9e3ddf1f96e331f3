import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readCibOrText } from './read-cib-or-text.ts'
import { concealing, isSecretName, masked } from './secrets.ts'

test('secrets are known by their names', () => {
  const secret =
    'passwd snmp_priv_passwd monpassword test_pass PGPASSWORD secret_key apikey api_token community erlang_cookie hexadecimal_kg'
  const open =
    'ip password_script key_file smb_passdb_backend passive bypass tokens fail-count-compass#monitor_3000 master-compass'
  expect(`${secret} ${open}`.split(' ').filter(isSecretName)).toEqual(secret.split(' '))
})

// The brackets mark the secrets.
test.each([
  '<nvpair id="a" name="password" value="[a b]"/><nvpair name="ip" value="10.0.0.1"/>',
  "<nvpair value='[a>b]'\n name='passwd'></nvpair>",
  '<nvpair name="password" value="[a&b<c"d]"/>',
  '<nvpair name="password" value="[torn]\n</cib>',
  '<nvpair name="options" value="user=me,password=[abc]"/>',
  '<nvpair name="url" value="postgres://me:[a@b]@db/shop"/>',
  '<nvpair name="cmdline" value="--password [abc] --verbose"/>',
  '<recipient id="r" value="[https://chat.example/hook/abc]"/><recipient value="me@example.com"/>',
  'echo [abc] | passwd --stdin hacluster\npcs host auth a b -u hacluster -p [abc]',
  `pcs stonith create p fence_x ip=a password="[a \\" b]" passwd='[c d]' secret=[e] lanplus=1`,
  '<nvpair name="trap_options" value="-v 3 -u me -a SHA -A [abc] -x AES -X [def]"/>',
  'iptables -A INPUT -p tcp\nfind -print\nmysql -u root -p3306',
  'options="user=me%[abc],ro=1" url=smb://me:[a/b]@host/share http://host:80/a@b',
  'mysql -uroot -p[abc] shop\ncurl -u me:[abc] https://example.com\ndocker run -u 1000:1000',
  'curl -H "Authorization: Bearer [abcdefgh]" -d \'{"password": "[a b]", "user": "me"}\'',
  '<nvpair name="url" value="https://hooks.example.com/[services/T0/B0/abc]"/>',
  '<nvpair name="password_script" value="/bin/echo [abc]"/><nvpair name="password_script" value="/bin/get"/>',
  'passwd_script="/bin/echo [abc]" passwd_script=/bin/get',
])('%s', text => {
  expect(masked(text.replace(/[[\]]/g, ''))).toBe(text.replace(/\[(.*?)\]/g, (_, one) => '*'.repeat(one.length)))
})

test('masking keeps every line and column', async () => {
  const piece = fc.constantFrom(...'<nvpair | name=| value=|password|=|"|\'|/>|\n|\\|://|:|@|x| '.split('|'))
  const property = fc.property(fc.array(piece, { maxLength: 40, size: 'max' }), pieces => {
    const text = pieces.join('')
    expect(masked(text).replace(/./g, '.')).toBe(text.replace(/./g, '.'))
  })
  await fc.assert(property, { seed: 1, numRuns: 500 })
})

test('output loses the values of secret parameters, and secrets within other values', () => {
  const conceal = concealing(Object.entries({ passwd: 'a/b', options: 'password=xyz,ro=1', use_password: 'true' }))
  expect(conceal('a/b a%2Fb xyz true')).toBe('*** *** *** true')
})

test('a message about a line of crm does not quote a password', () => {
  const { diagnostics } = readCibOrText('primitive a Dummy\nprimitive password="my hunter2"\n', 'crm')
  expect(diagnostics.map(one => one.message).join()).toContain('found "password=***"')
})
