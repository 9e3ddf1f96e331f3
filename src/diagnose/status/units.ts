import { exitStatuses, obstacles } from '../meanings/reasons.ts'
import { commandIn } from './transcript.ts'
import { type Line, type StatusText, type Trouble, trouble } from './trouble.ts'

/** A unit as `systemctl status` shows it. */
export interface Unit {
  readonly at: Line
  readonly name: string
  /** The host that the shell's prompt names, if that was saved. */
  readonly host: string
  readonly isDisabled: boolean
  /** The text behind `Active:`. */
  readonly state: string
  /** The exit status of its main process. */
  readonly status: string | undefined
}

const mostDetails = 12

/** Returns the last state of each unit in each file and on each host. */
export function unitsIn(texts: readonly StatusText[]): readonly Unit[] {
  const all = texts.flatMap(({ file, text: whole }) => {
    let [host, name, isDisabled] = ['', '', false]
    const lines = whole.split('\n')
    return lines.flatMap((raw, i) => {
      const text = raw.slice(0, 200).replace(/^[>\s]+/, '')
      host = commandIn(text)?.host ?? host
      const [, loaded, enabled] = /^Loaded: loaded \(\S*\/([\w-]+)\.service; (\w+)/.exec(text) ?? []
      if (text.startsWith('Loaded: ')) [name, isDisabled] = [loaded?.toLowerCase() ?? '', enabled === 'disabled']
      if (text.startsWith('Id='))
        return shownUnit({ file, line: i + 1, text }, host, lines.slice(i + 1, i + mostDetails))
      const [, state] = /^Active: (.*)/.exec(text) ?? []
      if (!state || name === '') return []
      const [details = ''] = lines
        .slice(i, i + mostDetails)
        .join('\n')
        .split('Loaded: ')
      const [, status] = /Main PID: \d+ \(code=exited, status=(\d+)/.exec(details) ?? []
      const unit = { at: { file, line: i + 1, text }, name, host, isDisabled, state, status }
      name = ''
      return unit
    })
  })
  return [...new Map(all.map(one => [`${one.at.file} ${one.host} ${one.name}`, one])).values()]
}

/** Reads the properties that `systemctl show` prints after the id of a unit. */
function shownUnit(at: Line, host: string, following: readonly string[]): Unit[] {
  const [, name] = /^Id=([\w-]+)\.service\s*$/.exec(at.text) ?? []
  const [details = ''] = following.join('\n').split('Id=')
  const [, state] = /^ActiveState=(\w+)/m.exec(details) ?? []
  const isDisabled = details.includes('UnitFileState=disabled')
  return name && state ? [{ at, name, host, isDisabled, state, status: undefined }] : []
}

const ofCluster = /^(?:corosync(?:-qdevice|-qnetd)?|pacemaker(?:_remote)?|sbd|pve-cluster|pve-ha-[lc]rm|watchdog-mux)$/
const isFatal =
  'Pacemaker exits with that on purpose, and is not restarted. Usually the node came back before its fencing had been confirmed, and was then told that it had been fenced.'
const stopsFirst =
  'Pacemaker first stops the resources of its node, and waits for one whose stop hangs, has failed, or is blocked by a resource that is not managed.'

/** Reports whether the units of a cluster run, and those that do not finish stopping. */
export function unitTroubles(texts: readonly StatusText[]): readonly Trouble[] {
  // The entry about a dead manager names its unit.
  const hasDeadManager = texts.some(({ text }) => text.includes('(old timestamp'))
  return unitsIn(texts).flatMap(({ at, name, host, isDisabled, state, status = '' }) => {
    if (!ofCluster.test(name) || (hasDeadManager && name.startsWith('pve-ha'))) return []
    const unit = `The unit ${name}${host && ` on ${host}`}`
    const journal = `journalctl -b -u ${name}`
    const [, since = ''] = /; (.* ago)/.exec(state) ?? []
    if (state.startsWith('active (running)')) return trouble('note', at, `${unit} is running.`)
    if (name === 'pacemaker' && status === '100')
      return trouble('error', at, `${unit} has ended with status 100. ${isFatal}`, `look for "fenced" in ${journal}`)
    const [meaning, remedy] = (name === 'corosync' && exitStatuses[status]) || []
    if (meaning)
      return trouble('error', at, `${unit} has ended with status ${status}. That means that ${meaning}.`, remedy)
    if (state.startsWith('failed')) {
      const [, obstacle] = (state.includes('exit-code') && obstacles.find(([pattern]) => pattern.test(name))) || []
      const usual = obstacle ? ` If it did not start at all, usually ${obstacle}.` : ''
      return trouble(
        'error',
        at,
        `${unit} has failed. Its own messages before that usually give the reason.${usual}`,
        journal,
      )
    }
    if (state.startsWith('inactive')) {
      const cause = isDisabled
        ? 'It is disabled, so it is not started at boot.'
        : 'It was stopped, or a unit or file that it needs is missing.'
      return trouble('open', at, `${unit} does not run. ${cause}`, journal)
    }
    if (!state.startsWith('deactivating') || !/min|\dh|day/.test(since)) return []
    const isPacemaker = name === 'pacemaker'
    const slow = `${unit} began to stop ${since}, and has not finished. ${isPacemaker ? stopsFirst : 'Its process does not exit.'}`
    return trouble('error', at, slow, isPacemaker ? 'crm_simulate -L shows what is blocked' : journal)
  })
}
