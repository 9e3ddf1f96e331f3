/* `fence-plugin FILE` is a fence agent that calls a plugin of Linux-HA's family `external`. It gets its parameters as variables. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

/** A plugin's `status` is that of its device, so there is no action for the state of a target. */
const verbs: ReadonlyMap<string, string> = new Map([
  ['reboot', 'reset'],
  ['reset', 'reset'],
  ['off', 'off'],
  ['poweroff', 'off'],
  ['on', 'on'],
  ['poweron', 'on'],
  ['list', 'gethosts'],
  ['monitor', 'status'],
  ['metadata', 'getinfo-xml'],
])

const [plugin = ''] = process.argv.slice(2)
const lines = readFileSync(0, 'utf8').matchAll(/^([^=\n]+)=(.*)$/gm)
const { action = '', ...given } = Object.fromEntries(lines.map(([, name = '', value = '']) => [name, value]))
// The target is an argument, and `port` means something else to some plugins.
if (given.port === given.nodename) delete given.port

function call(verb: string): number {
  const target = ['reset', 'off', 'on'].includes(verb) ? [given.nodename ?? ''] : []
  // The plugins log through `ha_log.sh`.
  const env = {
    ...process.env,
    HA_LOGD: 'no',
    HA_LOGFACILITY: 'none',
    HA_LOGFILE: '/dev/stderr',
    ...given,
    PATH: `${process.env.PATH}:/usr/share/cluster-glue`,
  }
  const isMetadata = action === 'metadata'
  const { status, stdout, error } = spawnSync(plugin, [verb, ...target], {
    env,
    encoding: 'utf8',
    stdio: ['ignore', isMetadata ? 'pipe' : 'inherit', 'inherit'],
  })
  if (error) console.error(error.message)
  else if (isMetadata) console.log(metadataWith(stdout))
  return status === 0 ? 0 : 1
}

function metadataWith(parameters: string): string {
  const declared = /<parameters>(.*)<\/parameters>/s.exec(parameters)?.[1] ?? ''
  const actions = ['reboot', 'off', 'on', 'list', 'monitor', 'metadata'].map(name => `<action name="${name}"/>`)
  return `<resource-agent name="external"><parameters>${declared}<parameter name="nodename"/></parameters><actions>${actions.join('')}</actions></resource-agent>`
}

const verb = verbs.get(action)
if (verb !== undefined) process.exitCode = call(verb)
else if (action !== 'validate-all') {
  console.error(`a Linux-HA plugin has no action ${action}`)
  process.exitCode = 1
}
