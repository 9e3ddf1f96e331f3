import { expect, test } from 'vitest'
import { predict } from '../../advise/cib/dry-run/predict.ts'
import { factsOf } from './cib.ts'
import { type Run, runSchedule, type Trial } from './run.ts'
import { shippedSpec } from './spec.ts'
import { keptRun, keptTrial } from './testing/kept-run.ts'
import { mutant, play } from './testing/play.ts'

const spec = await shippedSpec()

async function replay(
  name: string,
  schedule: 'drawn' | 'shrunk',
  more: Pick<Trial, 'predict'> = {},
): Promise<Run & { log: string }> {
  const kept = keptRun(name)
  const trial = {
    spec,
    setup: kept.setup,
    facts: kept.setup.sites.map(factsOf),
    seed: kept.seed,
    timing: kept.timing,
    ...more,
  }
  const lines: string[] = []
  const run = await runSchedule(trial, kept[schedule], line => lines.push(line))
  return { ...run, log: lines.join('\n') }
}

test('the whole schedule of slow-notification violates nothing', async () => {
  expect((await replay('slow-notification', 'drawn')).violation).toBeUndefined()
})

test('a notification that outlasts acquire-after counts as a broken assumption, although the member resumes late', async () => {
  const { violation, excused } = await replay('slow-notification', 'shrunk')
  expect(violation).toBeUndefined()
  expect(excused).toBeGreaterThan(0)
})

test("a removal of DRBD's ban that only a fenced node has stored is dropped when that node returns", async () => {
  const { violation, log } = await replay('revived-change', 'drawn')
  expect(violation).toBeUndefined()
  expect(log).toMatch(/a1: CIB synchronised: epoch 1 .* replaces epoch 2/)
})

test('the stop that replaces a fencing for a lost ticket does not count as needless', async () => {
  const { violation, log } = await replay('stop-instead-of-fencing', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toContain('decided to stop shop on a3: it needs ticket shop')
})

test('a dry run names the restart of a resource that moves afterwards', async () => {
  const { violation, log } = await replay('restart-before-move', 'shrunk', { predict })
  expect(violation).toBeUndefined()
  expect(log).toMatch(/replace move db.*the dry run predicts.*a3: \[web is active.*a1: \[web is active/s)
})

test('a deleted instance that only the gate remembers is not expected to stop', async () => {
  const { violation, log } = await replay('deleted-while-remembered', 'shrunk', { predict })
  expect(violation).toBeUndefined()
  expect(log).toContain('a1: [db is active')
  expect(log).not.toContain('a1: [db is no longer active')
})

test('an instance is not monitored after the stop of another that shared its resource in a broken migration', async () => {
  const { violation, log } = await replay('shared-instance', 'drawn')
  expect(violation).toBeUndefined()
  expect(log).toContain('it is active on a1 and a2')
  expect(log).not.toContain('recover worker:0')
})

test('the failed probe of a deleted resource can be cleaned up by its name', async () => {
  const { violation, log } = await replay('failed-orphan', 'drawn')
  expect(violation).toBeUndefined()
  expect(log).not.toContain('there is no resource address')
})

test('the dependent of a renamed resource stops instead of migrating, so that the new name can start', async () => {
  const { violation, log } = await replay('renamed-below-migration', 'drawn', { predict })
  expect(violation).toBeUndefined()
  expect(log).toContain('decided to move text-3-0 from a2 to a1')
})

test('a node that was cut off while an id changed hands accepts the new nodelist, and joins', async () => {
  const { violation, log } = await replay('id-reused-in-partition', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toMatch(/partition around a4.*a4: 10.0.1.1 \(node 1\) has joined/s)
})

test("the survivor of a pair keeps DRBD's ban, and the fenced node has made no change since the split", async () => {
  const { violation, log } = await replay('rival-changes', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toMatch(/CIB synchronised: epoch \d+ \(ring \d\.d\) replaces epoch \d+ \(ring 1\.9\)/)
})

test('an isolated node stops its deleted resources in their order when it returns', async () => {
  const { violation, log } = await replay('deleted-on-isolated', 'shrunk', { predict })
  expect(violation).toBeUndefined()
  expect(log).toMatch(
    /a4: this node was reported as fenced.*a4: .text-5-0 is no longer active.*a4: .text-4-0 is no longer/s,
  )
})

test('a resource waits for its later name, if a hung disk has missed the renaming', async () => {
  const { violation, log } = await replay('unsaved-rename', 'shrunk', { predict })
  expect(violation).toBeUndefined()
  expect(log).toMatch(/text-1-2 runs here.*text-1-2 is no longer active.*text-1-0 is active/s)
})

test('a change that has waited for a hung member outlasts the ring that loses it', async () => {
  const { violation, log } = await replay('change-beside-hung-plan', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toMatch(/a2: halted.*operator: cleanup[^\n]* on a3: ."done":true/s)
})

test('a promotion waits for the open probe of a satellite in its grace period, and is not refused', async () => {
  const { violation, log } = await replay('probe-on-absent-satellite', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toContain('a2: [db is promoted]')
})

test('no message is lost between links with different MTUs, so a new ring acts at once', async () => {
  const { violation, log } = await replay('links-with-different-mtus', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toContain('link 1 to node 3 has an MTU of 1499')
})

test('an operator is told that a new ring has dropped a request to fence', async () => {
  const { violation, log } = await replay('dropped-fencing-order', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toContain('fencing of a3 is not confirmed: a change of the membership has ended the request')
})

test('a member that has abandoned a computation tells the next ring that it cannot plan', async () => {
  const { violation, log } = await replay('abandoned-before-new-ring', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toContain('a2: the plan has failed')
})

test('a step that ends the pause of the plans and then needs one is abandoned twice, and then taken', async () => {
  const { violation, log } = await replay('step-ends-its-pause', 'drawn')
  expect(violation).toBeUndefined()
  expect(log).toMatch(/a2: the plan has failed: it takes too long.*a2: a plan has succeeded again/s)
})

test('a change that a disjoint quorum of a new nodelist has missed returns with the node that has stored it', async () => {
  const { violation, log } = await replay('removed-while-growing', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toMatch(/a4: formed ring \S+ with 2 4.*a4: CIB synchronised: epoch 1 \S+ \S+ replaces epoch 0/s)
})

test('a resumed owner yields at once to a successor that half of the members follow', async () => {
  const { violation, log } = await replay('resumed-among-four', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toMatch(/102\.\d+s a1 booth: shop: not granted here/)
})

test.each([
  ['drain-after-hidden-pause', 'a1 booth: shop: waiting for its resources to stop'],
  ['late-digest', 'a2: a1 has computed another plan'],
  ['plan-ends-at-resume', 'a1: the plan has failed'],
  ['blocked-shutdown', 'a2: the shutdown is blocked'],
  ['fencing-in-doubt', 'a2: decided to fence a1'],
])('the checks raise no false alarm in %s', async (name, line) => {
  const { violation, log } = await replay(name, 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toContain(line)
})

test('a deleted resource does not stop while its former dependent is being probed', async () => {
  const hasty = await mutant('Controller', ' + beingProbed(replica) & keys(deletion.operations)', '')
  expect((await play(keptTrial('deleted-during-probe', spec))).property).toBeUndefined()
  expect((await play(keptTrial('deleted-during-probe', hasty))).property).toBe('stopsInOrder')
})

test('a site that waits for a newer CIB leaves the ticket to the other one', async () => {
  const { violation, log } = await replay('site-lacks-changes', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toMatch(/a1: This partition waits for a2.*b1: \[shop is promoted\]/s)
})

test('a folder with the old nodelist does not vouch for a machine that another file has replaced', async () => {
  const trusting = await mutant('Replicator', 'namings[n].file.names))', 'names))')
  expect((await play(keptTrial('replaced-beside-old-file', spec))).property).toBeUndefined()
  expect((await play(keptTrial('replaced-beside-old-file', trusting))).property).toBe('once')
})

test('members of a group start at once after a stop beside an unmanaged member', async () => {
  const idle = await mutant('Controller', ': omitsStartAfterStop(steps, work),', ': false,')
  expect((await play(keptTrial('start-left-out', spec))).property).toBeUndefined()
  expect((await play(keptTrial('start-left-out', idle))).property).toBe('recovers')
})

test('a disabled resource stops, although the group that depends on it has an unmanaged member', async () => {
  const idle = await mutant('Controller', 'omitsStop(plan.graph, work)', 'false')
  const untilDisabled = one => {
    const trial = keptTrial('renamed-below-migration', one)
    return { ...trial, predict, faults: trial.faults.filter(({ at }) => at < 60_000) }
  }
  expect((await play(untilDisabled(spec))).property).toBeUndefined()
  expect((await play(untilDisabled(idle))).property).toBe('recovers')
})

test('the dry run of a cleanup knows that a promotion score counts only after the probe', async () => {
  const { property, log } = await play({ ...keptTrial('score-behind-cleanup', spec), predict })
  expect(property).toBeUndefined()
  expect(log).toMatch(/cleanup node db on a2.*the dry run predicts: nothing/s)
})

test('a dead resource is probed when its failure expires in maintenance, so that it does not look well', async () => {
  const trial = { ...keptTrial('expired-in-maintenance', spec), predict }
  const shownAsRunning = 'neverFalselyCalm (shown as running)'
  const { property, lapses } = await play(trial)
  expect([property, lapses.includes(shownAsRunning)]).toEqual([undefined, false])
  const forgetful = await mutant('Controller', 'applyCleanup(host, CleanupRequest(refresh: false), Some({ name }))', '')
  expect((await play({ ...trial, spec: forgetful })).lapses).toContain(shownAsRunning)
})

test('a node that waits for a newer CIB is not expected to fence the paused host of a ticket', async () => {
  const { violation, excused, log } = await replay('paused-beside-waiting', 'shrunk')
  expect(violation).toBeUndefined()
  expect(excused).toBeGreaterThan(0)
  expect(log).toMatch(/a1: This partition waits for a2.*b2: \[shop-till is active\]/s)
})

test('a node that lost power before its disk took the CIB counts as one without state', async () => {
  const { violation, log } = await replay('never-saved', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toMatch(/standby=false of a2 on a1 fails: This partition waits for a2/)
})

test('a wiped node that has never had quorum does not have each returning node fenced', async () => {
  const passesOn = await mutant('Controller', 'panics: hadQuorum', 'panics: cib.panics')
  expect((await play(keptTrial('wiped-among-suicides', spec))).property).toBeUndefined()
  expect((await play(keptTrial('wiped-among-suicides', passesOn))).property).toBe('recovers')
})

test('a daemon may halt for a hung plan that arrives before its exit', async () => {
  const { violation, log } = await replay('plan-arrives-after-halt', 'shrunk')
  expect(violation).toBeUndefined()
  expect(log).toMatch(/end of plan-hangs.*a1: halted: the controller makes no progress/s)
})

test('a member whose plan has hung begins no proposed start on its outdated status', async () => {
  const proposing = machines => {
    const trial = keptTrial('proposal-after-hung-plan', machines)
    return play({ ...trial, setup: { ...trial.setup, proposals: true } })
  }
  const hasty = await mutant('Controller', 'and not lacksPlan() and dissenter == None', '')
  expect((await proposing(spec)).property).toBeUndefined()
  expect((await proposing(hasty)).property).toBe('once')
})
