import { expect, test } from 'vitest'
import { withAssignment } from '../../../gen/cluster/attribute-values.ts'
import { rec } from '../../core/value.ts'

test('revealing a value neither undoes a later one nor ends its dampening', () => {
  const value = (exact: string, parsed: string) => rec({ exact, parsed })
  const attribute = rec({ current: value('new', '***'), written: value('old', '***') })
  expect(withAssignment(attribute, rec({ kind: 'Reveal', value: value('old', 'true') }))).toMatchObject({
    current: { exact: 'new', parsed: '***' },
    written: { exact: 'old', parsed: 'true' },
  })
})
