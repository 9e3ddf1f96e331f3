import type { Wording } from '../fact.ts'

/** In a pattern, `<resource>` and the like stand for a name that is captured as that detail. */
export function line(kind: Wording[0], pattern: RegExp, fixed?: Wording[2]): Wording {
  const source = pattern.source
    .replace('<printed>', String.raw`<operation>(?::\d+:|\[\d+\] )(?:stderr:?|error output) \[ `)
    .replace('<counter>', String.raw`fail-count-<resource>(?:#(?<action>${actions})_\d+)?`)
    .replace(/(?<!\(\?)<count>/, String.raw`(?<count>INFINITY|[1-9]\d*)`)
    .replace('<operation>', String.raw`<resource>_(?<action>${actions})_\d+`)
    .replace(/(?<!\(\?)<resource>/, String.raw`(?<resource>[\w.@-]+?)(?::\d+)?`)
    .replace(/(?<!\(\?)<(node|by|to|device|action)>/g, String.raw`'?(?<$1>\w(?:[\w.-]*\w)?)'?`)
    .replace(/(?<!\(\?)<client>/, String.raw`(?:stonith_admin\.(?=cman))?(?<client>[\w-]+)\S*`)
    .replace('<instance>', String.raw`(?<resource>[\w.@-]+?)(?::(?<instance>\d+))?`)
    .replace('<failure>', failure)
  return [kind, new RegExp(`^${source}`), fixed ?? {}]
}
const actions = 'start|stop|monitor|promote|demote|migrate_to|migrate_from|reload|notify'
const failure = String.raw`(?:\d+ \()?(?<reason>(?:[Uu]nknown error|[Ee]rror|Timed? ?[Oo]ut|[Nn]ot (?:running|installed|configured)|[Ii]nvalid param|[Ii]nsufficient priv|[Uu]nimplemented|OCF_(?:TIMEOUT|SIGNAL)|Failed in promoted role|Internal comm|No (?:executor conn|fence device)|(?:master|[Pp]romoted) \(failed|failed master|(?:Hard|Fatal) error|CIB secrets|Cannot execute now|NOT SUPPORTED|Unsupported|Interrupted by|Unknown exit).*?)`
