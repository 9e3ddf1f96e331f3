import type { ConfSection } from './conf-tree.ts'
import { type Context, type Options, options } from './options.ts'
import { invalidCharIn } from './unknown-names.ts'
import { shown } from './value-kinds.ts'
import { daemonWords, loggingWords, subsystemWords, type Vocabulary } from './vocabulary.ts'

export interface LoggingConf {
  readonly debug: boolean
  readonly toStderr: boolean
  readonly logfile?: string
}

export function readLogging(sections: readonly ConfSection[], context: Context): LoggingConf {
  const o = options('logging', sections, loggingWords, context)
  readInner(sections, { name: 'logger_subsys', wants: 'subsys', words: subsystemWords }, context)
  readInner(sections, { name: 'logging_daemon', wants: 'name', words: daemonWords }, context)
  const logfile = isOn(o, 'to_logfile') ? o.text('logfile') : undefined
  return {
    debug: (o.text('debug') ?? 'off') !== 'off',
    toStderr: !o.given('to_stderr') || isOn(o, 'to_stderr'),
    ...(logfile ? { logfile } : {}),
  }
}

function isOn(o: Options, name: string): boolean {
  return ['yes', 'on'].includes(o.text(name) ?? '')
}

function readInner(
  sections: readonly ConfSection[],
  { name, wants, words }: { readonly name: string; readonly wants: string; readonly words: Vocabulary },
  context: Context,
): void {
  const inner = sections.flatMap(section => section.sections.filter(one => one.name === name))
  for (const [i, one] of inner.entries()) {
    const o = options(`logging.${name}.${i}`, [one], words, context)
    for (const key of ['subsys', 'name']) {
      const [value, span] = [o.text(key), o.span(key)]
      const invalid = invalidCharIn(value ?? '')
      if (span && value !== undefined && invalid !== undefined)
        context.report.error(
          'CF006',
          span,
          `corosync does not allow ${shown(invalid)} in a name, as in ${shown(value)}`,
        )
    }
    if (!o.given(wants)) context.report.error('CF023', one.nameSpan, `${name} requires ${wants}`, `add ${wants}: …`)
  }
}
