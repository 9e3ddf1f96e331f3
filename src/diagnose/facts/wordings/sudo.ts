import type { Wordings } from '../fact.ts'

/** Only the verb and the names are captured, since the options of a command may have a password. */
export const sudo: Wordings = {
  programs: /^sudo$/,
  lines: [
    [
      'commanded',
      /^ *(?<by>[\w.@-]+) : .*COMMAND=\S*\/(?<value>(?:pcs|crm) (?:node|cluster|resource) (?:standby|unstandby|online|move|migrate|ban|clear|unmove|restart|disable|enable)(?: \w[\w.:-]*(?= |$)){0,2})(?= |$)/,
    ],
    ['administered', /^ *(?<by>[\w.@-]+) : .*COMMAND=\S*\/(?<value>systemctl (?:stop|restart|kill) \w[\w.@-]*)/],
  ],
}
