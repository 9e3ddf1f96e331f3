import { readFileSync } from 'node:fs'

/* Stands in for the Linux-HA test plugin `null`, which lists the nodes of `hostlist`, and reports success without doing anything. */

const actions = ['reboot', 'off', 'on', 'list', 'monitor', 'metadata'].map(name => `<action name="${name}"/>`).join('')
const input = readFileSync(0, 'utf8')
const parameter = (name: string): string => new RegExp(`^${name}=(.*)$`, 'm').exec(input)?.[1] ?? ''

if (parameter('action') === 'metadata')
  console.log(`<resource-agent name="null"><actions>${actions}</actions></resource-agent>`)
if (parameter('action') === 'list') console.log(parameter('hostlist'))
