import { type Field, optional, text, type Verbs } from './fields.ts'

export const toolNames = [
  'attrd_updater',
  'cibadmin',
  'crm_attribute',
  'crm_master',
  'crm_mon',
  'crm_node',
  'crm_resource',
  'crm_ticket',
  'crmadmin',
  'dlm_stonith',
  'stonith_admin',
] as const
export type ToolName = (typeof toolNames)[number]

/** The tools that run in the caller's process. */
export const localToolNames = ['crm_error', 'crm_simulate'] as const
export type LocalToolName = (typeof localToolNames)[number]

/** The release whose tools these are compared with. Agents choose their flags by it. */
export const pacemakerVersion = '2.1.5'
export const versionText = `Pacemaker ${pacemakerVersion} (emulated by Muster)`

const tool: Field<ToolName> = {
  expected: `one of ${toolNames.join(', ')}`,
  accepts: (value): value is ToolName => toolNames.includes(value as ToolName),
}
const args: Field<readonly string[]> = {
  expected: 'a list of strings',
  accepts: (value): value is string[] => Array.isArray(value) && value.every(one => typeof one === 'string'),
}

/**
 * A command line of one of Pacemaker's tools, with the caller's `OCF_RESOURCE_INSTANCE` and `CIB_user`, and the texts of its
 * `CIB_file` and its input.
 */
export const toolVerbs = {
  tool: {
    tool,
    args,
    instance: optional(text()),
    user: optional(text()),
    cib: optional(text()),
    input: optional(text()),
  },
  /** All that the tools read, without the values of parameters. The answer is the same for each `tool`. */
  'tool-state': { tool: optional(tool) },
} satisfies Verbs
