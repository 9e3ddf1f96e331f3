import { expect, test } from 'vitest'
import { withMasks } from '../../formats/cib/crm/masks.ts'
import { readXml } from '../../formats/cib/xml.ts'
import { concealerOf } from './masking.ts'

const cibWith = (name, value, holder = 'primitive') =>
  readXml(
    `<cib><node uname="alpha7"/><${holder} description="password=abc"><nvpair name="${name}" value="${value}"/></${holder}></cib>`,
    'cib',
  ).root
const line = '2027-01-02T07:00:02.202+00:00 alpha7 muster[2027]: start of compass done after 2 attempts\n'

test.each([
  ['fail-count-compass#monitor_3000', '2'],
  ['password', '2'],
  ['password', '2027'],
  ['password', '07:00'],
  ['password', 'start'],
  ['password', 'alpha7'],
])('%s=%s leaves times, counts and words intact', (name, value) => {
  expect(concealerOf([cibWith(name, value)])(line)).toBe(line)
})

test.each([
  ['2027', 'web start: cannot log in with 2027 here', 'web start: cannot log in with *** here'],
  ['start', 'pin=start', 'pin=***'],
  ['swordfish', 'it printed xswordfishx', 'it printed x***x'],
])('the secret %s is masked in "%s"', (secret, text, shown) => {
  expect(concealerOf([cibWith('password', secret)])(text)).toBe(shown)
})

test("a URL among an alert's attributes is a secret, and so is a password in a description", () => {
  const cib = cibWith('target', 'https://chat.example/abc', 'alert')
  expect(concealerOf([cib])('posting to https://chat.example/abc')).toBe('posting to ***')
  expect(withMasks(cib).children[1].attributes.description).toBe('password=******')
})
