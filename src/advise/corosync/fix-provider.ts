import { readAnyCorosyncConf } from '../../formats/any-corosync-conf.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { type Edit, edited } from './edit.ts'

/** The edit that adds a quorum provider to a file, with its description. */
interface ProviderFix {
  readonly changes: readonly string[]
  readonly edit: Edit
}

const provider = 'provider: corosync_votequorum'

/** Renames a misspelt quorum section, adds the provider to a section that lacks it, or appends a new section. */
export function addProvider(conf: CorosyncConf, text: string): ProviderFix {
  const section = conf.spans.get('quorum')
  if (!section) {
    const lines = text.split('\n')
    const after = lines.at(-1) === '' ? lines.length - 1 : lines.length
    const added = ['quorum {', `  ${provider}`, '}'].map(line => ({ after, line }))
    return { changes: [`add quorum { ${provider} }`], edit: { without: [], insert: added } }
  }
  const { line } = section
  const name = text.slice(section.start, section.end)
  if (name === 'quorum')
    return { changes: [`add ${provider}`], edit: { without: [], insert: [{ after: line, line: `  ${provider}` }] } }
  const renamed = { without: [line], insert: [{ after: line, line: 'quorum {' }] }
  const changes = [`write quorum instead of ${name}`]
  if (readAnyCorosyncConf(edited(text, renamed), conf.file).conf?.quorum.provider !== undefined)
    return { changes, edit: renamed }
  return {
    changes: [...changes, `add ${provider}`],
    edit: { ...renamed, insert: [...renamed.insert, { after: line, line: `  ${provider}` }] },
  }
}
