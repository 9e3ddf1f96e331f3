/*
 * The known faults of Muster, each with a short run. A test fails when its run no longer violates that property for
 * that cause. The repair then moves the run to `kept-runs.test.ts`, with a mutant that brings the fault back.
 */

import { expect, test } from 'vitest'
import { predict } from '../../advise/cib/dry-run/predict.ts'
import { runSchedule } from './run.ts'
import { shippedSpec } from './spec.ts'
import { keptTrial } from './testing/kept-run.ts'
import { kindOf } from './world.ts'

interface KnownViolation {
  readonly run: string
  /** The property, with its cause if it distinguishes several. */
  readonly kind: string
  readonly fault: string
  /** The events that lead to the violation. */
  readonly log: RegExp
}

const known: readonly KnownViolation[] = [
  {
    run: 'dark-site',
    kind: 'stopsWithoutTicket',
    fault: 'at a site without a network, the stop waits for the node of a resource that is ordered after it',
    log: /a3: \[app1 is no longer active\].*a2: decided to stop shop on a2: it needs ticket shop/s,
  },
  {
    run: 'member-without-controller',
    kind: 'once',
    fault: 'a member without a controller keeps its site from stopping',
    log: /no-controller on a2.*a3: the lease of ticket shop has expired(?!.*decided to stop shop).*b1: \[shop is active\]/s,
  },
  {
    run: 'blocked-beside-ticket',
    kind: 'once',
    fault: 'a resource that on-fail has blocked outlasts the lease',
    log: /shop is blocked on a2 until a cleanup.*b1: \[shop is active\]/s,
  },
  {
    run: 'dead-daemon-beside-member',
    kind: 'once',
    fault: 'a member whose only daemon is dead asks for no hold',
    log: /kill node on a1(?!.*holds it).*a1 booth: shop: the CIB write failed.*b1: \[shop-till is active\]/s,
  },
  {
    run: 'other-ticket-delays-stop',
    kind: 'once',
    fault: 'a stop waits for the resources of another ticket, which the stop time leaves out',
    log: /decided to stop shop on a1.*a1: \[app4 is no longer active\].*b1: \[shop is active\]/s,
  },
  {
    run: 'held-owner-stops',
    kind: 'noNeedlessStop (held ticket)',
    fault: 'an owner that ends its maintenance during a cut stops, although no other site can take over',
    log: /partition around a1.*the hold has ended.*the lease of ticket shop has expired/s,
  },
  {
    run: 'idle-site-takes-ticket',
    kind: 'noNeedlessWait (ticket at an idle site)',
    fault: 'a site that can start nothing takes the ticket and keeps it',
    log: /standby of b1 is now on.*b1 booth: shop: granted here/s,
  },
  {
    run: 'election-never-completes',
    kind: 'noNeedlessWait (lease has ended)',
    fault: 'an elected site waits for a lost one for longer than its own lease, and begins again in each term',
    log: /(the grant waits for 10\.0\.2\.1.*?owner: none, term \d+.*?){5}/s,
  },
  {
    run: 'write-awaits-fencing',
    kind: 'noNeedlessStop',
    fault: "a monitor times out because its write to the CIB waits for a rival's fencing",
    log: /Fencing of a2 failed on a1.*a1: monitor of db failed .*took longer/s,
  },
  {
    run: 'write-awaits-ring',
    kind: 'noNeedlessStop',
    fault: 'a monitor times out because its write to the CIB waits for a new ring',
    log: /a1: \[is off\].*a2: monitor of db failed .*took longer.*a2: formed ring/s,
  },
  {
    run: 'waiting-partition-stops',
    kind: 'noNeedlessStop (waits for a CIB)',
    fault: 'a quorate partition stops its resources while it waits for a newer CIB',
    log: /This partition waits for a2.*decided to stop worker:1 on z3: the partition has no quorum/s,
  },
  {
    run: 'survivor-waits',
    kind: 'noNeedlessWait (last to act)',
    fault: 'the survivor of a pair with a quorum device waits after its own loss of power',
    log: /a2 is fenced.*a1: \[is off\].*a1: This partition waits for a2/s,
  },
  {
    run: 'ignoring-majority-waits',
    kind: 'noNeedlessWait (majority that ignores quorum)',
    fault: 'no-quorum-policy=ignore keeps a majority down',
    log: /quorate: 3 of 5 votes.*This partition waits for a3/s,
  },
  {
    run: 'majority-waits',
    kind: 'noNeedlessWait (others lack the votes)',
    fault: 'with last_man_standing, two of three nodes wait for one that could never have had quorum',
    log: /quorate: 2 of 3 votes.*This partition waits for a3/s,
  },
  {
    run: 'satellites-fenced-after-unfencing',
    kind: 'noNeedlessFencing',
    fault: 'after an unfencing, a lone node fences its returned satellites again',
    log: /adopted satellite 1001.*s1 is unfenced.*decided to fence s1/s,
  },
  {
    run: 'calm-without-primary',
    kind: 'neverFalselyCalm (not promoted)',
    fault: 'a cluster whose replicas have no promotion score reports no problem without a primary',
    log: /replica-lags.*a1 is fenced/s,
  },
  {
    run: 'calm-while-stopped',
    kind: 'neverFalselyCalm (stopped)',
    fault: 'a resource that has nowhere to run is no problem',
    log: /b1: \[member is no longer active\].*member runs nowhere/s,
  },
  {
    run: 'calm-while-starting',
    kind: 'neverFalselyCalm (starting)',
    fault: 'a resource that has yet to start after an outage is no problem',
    log: /\[is off\].*decided to start.*runs nowhere/s,
  },
  {
    run: 'dead-while-restarting',
    kind: 'neverFalselyCalm (shown as running)',
    fault: 'a resource that died in maintenance is shown as running while its stop is pending',
    log: /a2: web does not run any more.*decided to restart web on a2/s,
  },
  {
    run: 'isolated-primary-in-sight',
    kind: 'onePrimaryInSight (isolated)',
    fault: 'a node of a split pair keeps its 200 after a storage switch has isolated it',
    log: /a1: \[is isolated\].*a2: \[address is active\]/s,
  },
  {
    run: 'migrated-source-in-sight',
    kind: 'onePrimaryInSight (migrated)',
    fault: 'the source of a live migration keeps its 200 until its stop',
    log: /a3: migrate_from of mail done/,
  },
  {
    run: 'waiting-primary-withdrawn',
    kind: 'onePrimaryInSight (withdrawn)',
    fault: 'a healthy primary loses its 200 while its quorate partition waits for a newer CIB',
    log: /a2: This partition waits for a1/,
  },
  {
    run: 'recovery-without-quorum',
    kind: 'nothingRefused',
    fault:
      'under freeze, the plan recovers a resource that was only reported as failed, and the gate refuses its start',
    log: /asyncmon of address failed.*not quorate.*decided to recover address.*the gate has refused start of address/s,
  },
]

const spec = await shippedSpec()

test.each(known)('$run still violates $kind: $fault', async ({ run, kind, log }) => {
  const trial = { ...keptTrial(run, spec), predict, endsAt: kind }
  const lines: string[] = []
  const { violation } = await runSchedule(trial, trial.faults, line => lines.push(line))
  expect(violation && kindOf(violation)).toBe(kind)
  expect(lines.join('\n')).toMatch(log)
})
