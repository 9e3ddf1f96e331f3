import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { type CorosyncConf, readCorosyncConf } from '../../../formats/corosync-conf.ts'
import { admits } from './access.ts'
import { configurationKeys } from './configuration.ts'
import { createStore } from './store.ts'
import { str, textOf, u8, u32 } from './values.ts'
import { clientWrites } from './writes.ts'

const node = (id: number) =>
  `node {\nnodeid: ${id}\nname: n${id}\nring0_addr: 10.0.0.${id}\nring1_addr: 10.0.1.${id}\n}\n`
const confText = (more = '', dynamic = 1) =>
  `totem {\nversion: 2\ncluster_name: c\n}\nnodelist {\ndynamic: ${dynamic}\n${node(1)}${node(2)}}\n${more}`

function started(text: string, file = '/nowhere/corosync.conf') {
  const read = (text: string) => ({ text, conf: readCorosyncConf(text, file, 'Muster').conf as CorosyncConf })
  const [store, log, first] = [createStore(), [] as string[], read(text)]
  let { conf } = first
  const apply = async (text: string) => {
    const next = read(text).conf
    conf = next ?? conf
    return next ? undefined : 'it is invalid'
  }
  const keys = configurationKeys(store, {
    self: 1,
    fixedTimers: false,
    apply,
    source: () => ({ text, conf }),
    log: line => log.push(line),
  })
  const write = clientWrites(store, {
    configure: keys.write,
    cancelWaitForAll: () => 'Ok',
    dynamic: () => !!conf.dynamic,
  })
  return { store, log, keys, write, read, conf: () => conf }
}

describe('the keys of the configuration', () => {
  test('a node is listed while it has all its keys', async () => {
    const { write, conf } = started(confText())
    const keys = { nodeid: u32(7), ring0_addr: str('10.0.0.7'), ring1_addr: str('10.0.1.7'), name: str('n7') }
    const listed: string[] = []
    for (const [name, value] of [...Object.entries(keys), ['nodeid', undefined] as const])
      listed.push(`${await write(`nodelist.node.10.${name}`, value)} ${conf().nodes.map(one => one.id)}`)
    expect(listed).toEqual(['Ok 1,2', 'Ok 1,2', 'Ok 1,2', 'Ok 1,2,7', 'Ok 1,2'])
  })

  test.each([
    ['nodelist.node.1.nodeid', u32(1), 'InvalidParam'],
    ['nodelist.node.1.name', str('a\n}\nuidgid {\nuid: 5'), 'InvalidParam'],
    ['nodelist.node.0.name', str('other'), 'Access'],
    ['nodelist.dynamic', str('0'), 'Access'],
    ['quorum.expected_votes', u8(3), 'InvalidParam'],
    ['quorum.provider', str('other'), 'NotSupported'],
    ['logging.debug', str('on'), 'NotSupported'],
    ['runtime.force_gather', str('yes'), 'NotSupported'],
    ['runtime.votequorum.two_node', u8(1), 'Access'],
  ])('a refused write of %s changes nothing', async (key, value, error) => {
    const { store, write } = started(confText())
    const before = store.under('')
    expect(await write(key, value)).toBe(error)
    expect(store.under('')).toEqual(before)
  })

  test('the nodelist is read-only unless it is dynamic', () => {
    expect(started(confText('', 0)).write('nodelist.node.1.quorum_votes', u32(2))).toBe('Access')
  })

  test('writes add up, do not overlap, and end with the next accepted reload', async () => {
    const { store, write, keys, read, conf } = started(confText())
    const both = [write('quorum.expected_votes', u32(5)), write('quorum.two_node', u8(1))]
    expect(await Promise.all(both)).toEqual(['Ok', 'TryAgain'])
    await write('quorum.two_node', u8(1))
    expect(conf().quorum).toMatchObject({ expectedVotes: 5, twoNode: true })
    const changes: string[] = []
    store.track(({ key, now }) => changes.push(`${key} ${now && textOf(now)}`))
    keys.began()
    expect(write('quorum.two_node', u8(0))).toBe('TryAgain')
    keys.ended(undefined)
    expect(changes.splice(0).slice(2)).toEqual([
      'config.reload_status 7',
      'config.totemconfig_reload_in_progress 0',
      'config.reload_in_progress 0',
    ])
    keys.began()
    keys.ended(read(confText()))
    expect(changes.slice(2, -2)).toEqual([
      'quorum.expected_votes undefined',
      'quorum.two_node undefined',
      'config.reload_status 1',
    ])
  })

  test('the secret of the cluster is not a key', () => {
    const { store } = started(confText(`totem {\nkey: ${'k'.repeat(256)}\n}\n`))
    expect([...store.under('totem.k')]).toEqual([])
  })

  test('a wrong entry or file of uidgid admits nobody, and is logged with its position', () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'muster-cmap-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    mkdirSync(path.join(folder, 'uidgid.d/folder'), { recursive: true })
    writeFileSync(path.join(folder, 'uidgid.d/a'), 'uidgid {\nuid: --no-such-user\ngid: 6\n}\n')
    writeFileSync(path.join(folder, 'uidgid.d/b'), 'uidgid {\nuid: 7\n')
    const { store, log } = started(confText('uidgid {\nuid: 5\n}\n'), path.join(folder, 'corosync.conf'))
    expect([admits(store, 5, 9), admits(store, 9, 6), admits(store, 6, 5), admits(store, 7, 9)]).toEqual([
      true,
      true,
      false,
      false,
    ])
    expect(log.map(line => line.slice(folder.length))).toEqual([
      '/uidgid.d/b is ignored: line 1, column 1: the section uidgid is not closed',
      '/uidgid.d/a:2:6: there is no user "--no-such-user"; it is ignored',
    ])
  })
})
