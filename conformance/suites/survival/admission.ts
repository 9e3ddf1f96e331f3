import { admit } from '../../../src/runtime/resources/admission.ts'
import type { Outcome } from './outcome.ts'

/** By the number of a published case: why a node refuses it. It accepts all others. */
const refusals: Readonly<Record<string, readonly RegExp[]>> = {
  '11': [/refers to res_haproxy_1, which is not configured/],
}

/** Checks that a node accepts a published configuration, or names exactly the expected reasons. */
export function checkAdmission(file: string, text: string): Outcome {
  const name = `${file}, admission`
  const errors = admit(text, file, []).diagnostics.flatMap(one => (one.severity === 'error' ? [one.message] : []))
  const expected = refusals[file.slice(0, 2)] ?? []
  const unexpected = errors.filter(message => !expected.some(one => one.test(message)))
  const lines = [
    ...unexpected.map(message => `refused: ${message}`),
    ...expected.flatMap(one => (errors.some(message => one.test(message)) ? [] : [`does not say ${one}`])),
  ]
  return {
    name,
    looks: 1,
    lines,
  }
}
