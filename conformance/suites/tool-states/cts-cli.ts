/* Reads the commands of Pacemaker's own test of its tools, from the package pacemaker-cts of Debian 13. */

import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { debian13Root } from '../../lab/hosts/release.ts'
import type { Session } from './random-calls.ts'

export const ctsCli: string = path.join(debian13Root, 'usr/share/pacemaker/tests/cts-cli')

/** Loads the script without running it. Only the groups that begin with an empty CIB can be played on a live cluster. */
const lister = `
import json, runpy, sys
from unittest.mock import MagicMock
for name in ['', '._cts', '._cts.errors', '._cts.validate', '.buildoptions', '.exitstatus']:
    sys.modules['pacemaker' + name] = MagicMock()
script = runpy.run_path(sys.argv[1])

def commands(item):
    if isinstance(item, str): return [item]
    if isinstance(item, list): return [command for one in item for command in commands(one)]
    if not hasattr(item, '_setup'): return []
    own = item.tests if hasattr(item, 'tests') else item.cmd.replace('{fmt}', '')
    return commands(item._setup) + commands(own) + commands(item._teardown)

print(json.dumps([
    {'name': 'cts-cli ' + tool, 'commands': commands(group)}
    for tool in ['Cibadmin', 'CrmAttribute', 'CrmStandby', 'CrmResource', 'CrmTicket']
    for group in script[tool + 'RegressionTest']().tests
    if isinstance(group, script['ShadowTestGroup'])
]))`

export function ctsSessions(): readonly Session[] {
  const groups = JSON.parse(execFileSync('python3', ['-c', lister, ctsCli], { encoding: 'utf8' })) as Session[]
  return groups.map(({ name, commands }) => ({
    name,
    resources: '',
    commands: commands.map(one => one.replace(/\bnode([1-3])\b/g, 'op$1')),
  }))
}
