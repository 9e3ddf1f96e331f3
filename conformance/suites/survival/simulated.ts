import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { planOf } from '../../../gen/survival/reaction.ts'
import { type Placements, placementsByResource } from '../../../src/advise/cib/overview.ts'
import { Subject } from '../../../src/advise/cib/subject.ts'
import { readCib } from '../../../src/formats/cib/read-cib.ts'
import { documentOf } from '../../../src/policy/document.ts'

/** The number of transitions that clusters of these sizes need to become idle. */
const rounds = 3

/** A CIB file on which crm_simulate executes Pacemaker's transitions. */
export class SimulatedCib {
  readonly #file: string

  constructor(folder: string, text: string) {
    this.#file = path.join(folder, 'cib.xml')
    writeFileSync(this.#file, text)
  }

  get text(): string {
    return readFileSync(this.#file, 'utf8')
  }

  /** Throws where crm_simulate refuses the CIB. */
  change(...events: readonly string[]): this {
    for (let round = 0; round < rounds; round++) {
      const next = `${this.#file}.next`
      const more = round === 0 ? events : []
      const output = execFileSync('crm_simulate', ['-S', '-x', this.#file, '-O', next, ...more], { stdio: 'pipe' })
      writeFileSync(this.#file, readFileSync(next))
      if (!/Resource action:.* (start|stop|promote|demote) |Fencing/.test(output.toString())) break
    }
    return this
  }

  standby(node: string, on: boolean): this {
    const env = { ...process.env, CIB_file: this.#file }
    execFileSync('crm_attribute', ['--type', 'nodes', '--node', node, '--name', 'standby', '--update', String(on)], {
      stdio: 'pipe',
      env,
    })
    return this.change()
  }

  /** crm_simulate counts a failed start as one failure, where the controller makes it INFINITY. */
  failStart(resource: string, node: string): this {
    const next = `${this.#file}.next`
    execFileSync('crm_simulate', ['-Q', '-x', this.#file, '-I', next, '--op-inject', `${resource}_start_0@${node}=1`], {
      stdio: 'pipe',
    })
    const count = `name="fail-count-${resource}#start_0" value=`
    writeFileSync(this.#file, readFileSync(next, 'utf8').replaceAll(`${count}"1"`, `${count}"INFINITY"`))
    return this.change()
  }

  /** Deletes a node's status. A crashed node loses its operation history, but crm_simulate would keep it. */
  forget(node: string): this {
    const state = new RegExp(`<node_state [^>]*uname="${node}"[^>]*?(?:/>|>[\\s\\S]*?</node_state>)`)
    writeFileSync(this.#file, this.text.replace(state, ''))
    return this
  }
}

/** Returns where each resource runs according to the CIB's status. */
export function placementsIn(text: string): Placements {
  const subject = subjectOf(text)
  return placementsByResource(planOf(subject.input.cib).survey, subject)
}

export function subjectOf(text: string): Subject {
  const { root } = readCib(text, 'simulated')
  if (!root) throw new Error('this is no CIB')
  return new Subject(documentOf(root, Math.floor(Date.now() / 1000)))
}
