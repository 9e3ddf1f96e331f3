import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { bench, operation } from './testing/operations.ts'

const unit = { standard: 'systemd', provider: '', type: 'web.service' }

/** A systemctl that knows one unit, whose state is a file. */
function systemd() {
  const all = bench()
  const state = `${all.folder}/state`
  all.script(
    'bin/systemctl',
    `echo "$@" >> ${all.folder}/asked
    [ "$2" = web.service ] || exit 5
    case $1 in
      start) echo activating > ${state};;
      stop) echo deactivating > ${state};;
      is-active)
        cat ${state} 2>/dev/null || echo inactive
        case $(cat ${state}) in
          activating) echo \${AFTER:-active} > ${state};;
          deactivating) echo inactive > ${state};;
        esac
        exit 3;;
    esac`,
  )
  return { ...all, calls: () => readFileSync(`${all.folder}/asked`, 'utf8').trim().split('\n') }
}

test('a unit of systemd is started, and done when it is active', async () => {
  const { executor, calls } = systemd()
  const codes: number[] = []
  for (const task of ['monitor', 'start', 'monitor', 'stop', 'monitor'])
    codes.push((await executor.run(operation(task, unit))).code)
  expect(codes).toEqual([7, 0, 0, 0, 7])
  expect(calls().slice(0, 4)).toEqual(
    ['is-active', 'start', 'is-active', 'is-active'].map(verb => `${verb} web.service`),
  )
})

test('a unit that does not stay active has failed to start', async () => {
  const { executor, script } = bench()
  script('bin/systemctl', '[ $1 = start ] || { echo failed; exit 3; }')
  expect(await executor.run(operation('start', unit))).toEqual({ status: 0, code: 1, reason: 'web.service is failed' })
  expect(await executor.run(operation('monitor', unit))).toMatchObject({ status: 0, code: 7 })
})

test('a missing unit is not installed, and its stop succeeds', async () => {
  const { executor, calls } = systemd()
  const absent = { ...unit, type: 'absent' }
  expect(await executor.run(operation('start', absent))).toMatchObject({ status: 7, code: 5 })
  expect(await executor.run(operation('stop', absent))).toEqual({ status: 0, code: 0 })
  for (const type of ['--all', 'we*', 'a b', 'tunnel@', 'tunnel@.service', 'tunnel@.socket', '@a', 'a'.repeat(248)])
    for (const standard of ['systemd', 'service']) {
      const call = (task: string) => executor.run(operation(task, { ...unit, standard, type }))
      for (const task of ['monitor', 'start']) expect(await call(task)).toMatchObject({ status: 7, code: 5 })
      expect(await call('stop')).toEqual({ status: 0, code: 0 })
      expect(executor.whyMissing?.({ standard, provider: '', type })).toMatch(/template|not a valid/)
    }
  expect(calls()).toEqual(['start absent', 'stop absent'])
  for (const type of ['tunnel@a', 'tunnel@a@', 'a.b@c.socket', 'srv-a.mount'])
    expect(executor.whyMissing?.({ ...unit, type })).toBeUndefined()
})

test.each([
  'Warning! D-Bus connection terminated.\nFailed to wait for response: Connection reset by peer',
  'Failed to retrieve unit state: Message recipient disconnected from message bus without replying',
  'Failed to connect to bus: Connection refused',
  'Failed to stop web.service: Transport endpoint is not connected',
])('a call that loses its connection to systemd is repeated (%#)', async error => {
  const { executor, folder, script } = bench()
  script(
    'bin/systemctl',
    `cd ${folder}; case $1 in start) echo active >state;; stop) echo inactive >state;; esac
    if rm lost 2>/dev/null; then [ $1 != is-active ] || cat state; else touch lost; echo '${error}' >&2; exit 1; fi`,
  )
  const codes: number[] = []
  for (const task of ['start', 'monitor', 'stop', 'monitor'])
    codes.push((await executor.run(operation(task, unit))).code)
  expect(codes).toEqual([0, 0, 0, 7])
})

test('a job that has failed is not repeated', async () => {
  const { executor, folder, script } = bench()
  script('bin/systemctl', `echo $1 >>${folder}/asked; echo Job for web.service failed. >&2; exit 1`)
  expect(await executor.run(operation('start', unit))).toMatchObject({ status: 0, code: 1 })
  expect(readFileSync(`${folder}/asked`, 'utf8')).toBe('start\n')
})

test('where systemd does not answer, a unit is neither running nor stopped', async () => {
  const { executor, script } = bench()
  script('bin/systemctl', 'echo System has not been booted with systemd >&2; echo Failed to connect to bus >&2; exit 1')
  const reason = 'Failed to connect to bus'
  expect(await executor.run(operation('monitor', unit))).toEqual({ status: 4, code: 1, reason })
})

test.each([
  ['monitor', 0, 0],
  ['monitor', 1, 7],
  ['monitor', 3, 7],
  ['monitor', 4, 1],
  ['monitor', 150, 5],
  ['monitor', 151, 4],
  ['start', 5, 5],
  ['start', 8, 1],
])('an init script whose %s exits with %i has code %i', async (task, exit, code) => {
  const { executor, script } = bench()
  script('init.d/web', `[ $1 = ${task === 'monitor' ? 'status' : task} ] && exit ${exit}; exit 99`)
  for (const standard of ['lsb', 'service'])
    expect(await executor.run(operation(task, { standard, provider: '', type: 'web' }))).toEqual({ status: 0, code })
})

test.each(['lsb', 'service'])('%s runs a script by its absolute path, and by no relative one', async standard => {
  const { executor, folder, script } = bench()
  script('opt/web', 'exit 3')
  script('init.d/web', 'exit 0')
  script('opt/db', 'exit 0')
  const code = async (type: string) => (await executor.run(operation('monitor', { standard, provider: '', type }))).code
  expect(await Promise.all([`${folder}/opt/web`, `${folder}/opt/db`, `${folder}/web`, '../opt/web'].map(code))).toEqual(
    [7, 0, 5, 5],
  )
  expect(executor.whyMissing?.({ standard, provider: '', type: `${folder}/opt/db` })).toBeUndefined()
})

test('a service without an init script is a unit of systemd', async () => {
  const { executor, calls } = systemd()
  expect((await executor.run(operation('start', { ...unit, standard: 'service' }))).code).toBe(0)
  expect(calls()[0]).toBe('start web.service')
})

/** A systemctl that reads drop-ins at a reload. While the node has a job of the type `nodeJob`, a unit that is ordered before it waits. */
function withDropIns(nodeJob?: string) {
  const all = bench()
  const dropIns = `${all.folder}/units/web.service.d`
  mkdirSync(dropIns, { recursive: true })
  const waiting = nodeJob === 'reload' ? 'sleep 0.6' : 'while grep -q Before= loaded; do sleep 0.05; done'
  all.script(
    'bin/systemctl',
    `cd ${all.folder}; case $1 in
      daemon-reload) echo $(cat ${dropIns}/*.conf) >next; mv next loaded;;
      list-jobs) echo '${nodeJob ? `17 muster.service ${nodeJob} running` : ''}';;
      is-active) cat state;;
      *) ${nodeJob ? waiting : ':'}; echo $* $(cat loaded) >>asked; if [ $1 = start ]; then echo active; else echo inactive; fi >state;;
    esac`,
  )
  const read = (name: string): string => readFileSync(`${all.folder}/${name}`, 'utf8').trim()
  return { ...all, dropIns, read }
}

const order = '[Unit] Before=muster.service'
const noRestart = '[Service] Restart=no RestartForceExitStatus='

test("a service starts with the cluster's settings after the operator's, and stops without them", async () => {
  const { executor, dropIns, read } = withDropIns()
  writeFileSync(`${dropIns}/override.conf`, 'Restart=always\n')
  for (const task of ['start', 'stop']) expect((await executor.run(operation(task, unit))).code).toBe(0)
  expect(read('asked')).toBe(`start web.service ${order} Restart=always ${noRestart}\nstop web.service Restart=always`)
})

test.each([
  ['the drop-in of 0.7.0', true],
  ['a drop-in that was removed without a reload', false],
])('%s does not hold back a stop while the node stops', async (_, hasFile) => {
  const { executor, folder, dropIns, read } = withDropIns('stop')
  const text = '[Unit]\nBefore=muster.service\n[Service]\nRestart=no\n'
  writeFileSync(`${folder}/loaded`, text)
  if (hasFile) writeFileSync(`${dropIns}/50-muster.conf`, text)
  expect(await executor.run(operation('stop', unit))).toEqual({ status: 0, code: 0 })
  expect(read('asked')).toBe('stop web.service')
})

test.each([
  ['stop', noRestart],
  ['restart', noRestart],
  ['reload', `${order} ${noRestart}`],
])('during a %s of the node, a service starts with %s, and then has all its settings', async (job, settings) => {
  const { executor, read } = withDropIns(job)
  expect(await executor.run(operation('start', unit))).toEqual({ status: 0, code: 0 })
  expect([read('asked'), read('loaded')]).toEqual([`start web.service ${settings}`, `${order} ${noRestart}`])
})

test.each([
  ['enabled', 6],
  ['disabled', 0],
  ['static', 0],
])('a unit that is %s is validated with %d', async (state, code) => {
  const { executor, script } = bench()
  script('bin/systemctl', `[ $1 = is-enabled ] && echo ${state}`)
  expect((await executor.run(operation('validate-all', unit))).code).toBe(code)
})
