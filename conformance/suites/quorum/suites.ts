import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import type { AnyMachine } from '../../../src/core/machine.ts'
import { linkMachines, loadSpecs } from '../../../src/spec-loader/load.ts'
import type { SuiteOptions, SuiteResult } from '../suite.ts'
import { type Played, play, playLogs } from './play.ts'
import { readLogs, readReal } from './read-real.ts'
import { readVqsim } from './read-vqsim.ts'
import type { LeftOut, LoggedRun, Scenario } from './scenario.ts'

/** Compares the output of corosync-quorumtool in real runs with the votequorum machine over an abstract membership. */
export async function quorumTable({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const folder = path.join(corpus, 'corosync', 'logs')
  const runs = readdirSync(folder).filter(name => existsSync(path.join(folder, name, 'events.json')))
  return playAll('quorum-table', runs.sort(), name => readReal(path.join(folder, name)))
}

/**
 * Replays the log of every node of those runs. Given the logged inputs, the machine must reproduce the node's nodeinfo messages, node
 * tables and quorum notifications, and the status that clients observed.
 */
export async function quorumLogs({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const folder = path.join(corpus, 'corosync', 'logs')
  const runs = readdirSync(folder).filter(name => existsSync(path.join(folder, name, 'events.json')))
  return playAll('quorum-logs', runs.sort(), name => readLogs(path.join(folder, name)))
}

/** Compares recorded runs of corosync-vqsim with the machine. vqsim reports only the members and whether they are quorate. */
export async function vqsim({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const folder = path.join(corpus, 'vqsim')
  const files = readdirSync(folder).filter(name => name.endsWith('.json'))
  return playAll('vqsim', files.sort(), name => readVqsim(path.join(folder, name)))
}

async function playAll(
  suite: string,
  names: readonly string[],
  read: (name: string) => Scenario | LoggedRun | LeftOut,
): Promise<SuiteResult> {
  const machine = await votequorum()
  const played: Played[] = names.map(name => {
    const scenario = read(name)
    if ('leftOut' in scenario) return scenario
    return 'logs' in scenario ? playLogs(scenario, machine) : play(scenario, machine)
  })
  const done = played.flatMap(one => ('looks' in one ? [one] : []))
  return {
    suite,
    matched: done.filter(one => one.mismatches.length === 0).length,
    played: done.length,
    looks: done.reduce((sum, one) => sum + one.looks, 0),
    failures: done
      .filter(one => one.mismatches.length > 0)
      .map(({ name, mismatches }) => ({
        name,
        lines: mismatches.map(
          ({ look, label, node, field, expected, found }) =>
            `step ${look}, ${label}: node ${node} shows ${field} ${found}, expected ${expected}`,
        ),
      })),
    leftOut: played.flatMap(one => ('leftOut' in one ? [{ name: one.name, reason: one.leftOut }] : [])),
  }
}

async function votequorum(): Promise<AnyMachine> {
  const { program } = await loadSpecs()
  if (!program) throw new Error('the shipped specs have errors: run muster check')
  return (await linkMachines(program))('Votequorum')
}
