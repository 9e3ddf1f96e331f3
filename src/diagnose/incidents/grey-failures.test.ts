import { expect, test } from 'vitest'
import { answersTo, musterJournal } from '../testing/diagnosed.ts'

const answers = (text: string): Promise<string[]> => answersTo(musterJournal(text))

test('a failed plan explains why a resource stays down, until a plan succeeds', async () => {
  const log = `00:01 n1 the plan has failed: TypeError: x. Nothing starts until a plan succeeds
    00:01 n2 the plan has failed: TypeError: x. Nothing starts until a plan succeeds
    00:20 n2 web does not run any more`
  expect(await answers(log)).toEqual([
    expect.stringMatching(/plan failed on n1 \(TypeError: x\).*Undo/s),
    expect.stringMatching(/web.*Nothing could start, because the plan failed/s),
  ])
  const [ended] = await answers(`${log}\n01:00 n1 a plan has succeeded again\n01:01 n2 start of web done`)
  expect(ended).toContain('a plan succeeded again')
})

test('a slow save explains a pause, in place of load', async () => {
  const all = await answers(`00:02 n1 saving the state in /var/lib/muster has taken 2.0 s so far: the disk is slow
    00:05 n1 saving the state in /var/lib/muster took 5.2 s: the disk is slow
    00:05 n1 the daemon was not scheduled, or was busy, for 5200 ms`)
  expect(all).toEqual([expect.stringMatching(/disk of n1 was slow.*5\.2 s/s)])
  expect(all[0]).not.toContain('virtual machine')
})

test('a slow save during a failover is named', async () => {
  const [head] = await answers(`00:01 n1 n3 (node 3) has left
    00:02 n1 decided to fence n3: peer is no longer part of the cluster
    00:07 n1 saving the state in /var/lib/muster took 5.2 s: the disk is slow
    00:09 n1 n3 is fenced`)
  expect(head).toMatch(/fenced.*Meanwhile the disk of n1 was slow/s)
})

test('a step of a clock is named beside a resource that stays down', async () => {
  const [head] = await answers(`00:01 n2 the clock was stepped by -86400 s
    00:20 n2 web does not run any more
    00:20 n2 web has reached its migration threshold of 1 on n2`)
  expect(head).toContain('the clock of n2 was stepped by -86400 s')
})

const halts = [1, 2, 3].map(n => `00:01 n${n} halted: a.mu:1:1: 1 div 0`).join('\n')

test('the halts of all nodes are one incident', async () => {
  expect(await answers(halts)).toEqual([expect.stringMatching(/halted on n1, n2 and n3.*1 div 0/s)])
})

test('they also explain the startup fencing of a node that has not returned', async () => {
  const all = await answers(`${halts}
    00:07 n2 started for the 2nd time, on 10.0.0.2:5405
    00:07 n3 started for the 2nd time, on 10.0.0.3:5405
    00:28 n2 decided to fence n1: peer has not been seen by the cluster
    00:30 n2 n1 is fenced`)
  expect(all).toEqual([expect.stringMatching(/fenced.*halted on n1, n2 and n3/s)])
})
