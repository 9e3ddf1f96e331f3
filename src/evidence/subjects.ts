import { type Condition, probesOf } from '../emit/probes.ts'
import { functionsOf } from '../lang/interpret/walk.ts'
import { isLibrary } from '../lang/library.ts'
import type { TFn, TMachine, TModel, TModule, TProgram } from '../lang/typed.ts'
import { machinesOf } from '../spec-loader/load.ts'

/** What is measured as one: a machine with the functions that it calls, or the machines and functions of a folder. */
export interface Subject {
  readonly name: string
  readonly machines: readonly TMachine[]
  readonly functions: readonly TFn[]
  /** Whether a model or scenario of this module is evidence for the subject. */
  readonly isCheckedBy: (check: { readonly module: string; readonly model: TModel }) => boolean
}

/** The machines and functions of these modules play the environment, or check the protocol. */
const harness = /(^|\/)(models|scenarios|mutants|properties)(\/|$)/

const folderOf = (module: string): string => module.slice(0, Math.max(0, module.indexOf('/')))

export function machinesIn(model: TModel): TMachine[] {
  return [...new Set(model.groups.flatMap(group => group.stack.machines))]
}

/** Whether a machine is one of the subject, or calls one of its functions. */
export function runs(machine: TMachine, subject: Pick<Subject, 'machines' | 'functions'>): boolean {
  return subject.machines.includes(machine) || subject.functions.some(fn => functionsOf(machine).has(fn))
}

export function machineSubject(machine: TMachine, program: TProgram): Subject {
  const isOwn = (fn: TFn): boolean => isLibrary(machine) || !isLibrary(program.modules.get(fn.module) as TModule)
  return {
    name: machine.decl.name.source ?? machine.name,
    machines: [machine],
    functions: [...functionsOf(machine)].filter(isOwn),
    isCheckedBy: ({ model }) => machinesIn(model).includes(machine),
  }
}

/** A subject for each machine at the top of the specs, and one for each folder. */
export function subjectsOf(program: TProgram): Subject[] {
  const all = [...machinesOf(program).values()].filter(one => one.kind === 'machine')
  const isProtocol = ({ module }: TMachine | TFn): boolean =>
    !harness.test(module) && !isLibrary(program.modules.get(module) as TModule)
  const machines = all.filter(isProtocol)
  const functions = [...new Set(all.flatMap(one => [...functionsOf(one)]))].filter(isProtocol)
  const folders = [...new Set([...machines, ...functions].map(one => folderOf(one.module)))].filter(Boolean).sort()
  const folderSubject = (name: string): Subject => {
    const isInside = ({ module }: { readonly module: string }): boolean => folderOf(module) === name
    const code = { machines: machines.filter(isInside), functions: functions.filter(isInside) }
    const hasModels = [...program.modules.values()].some(one => one.models.some(isInside))
    const isForeign = (module: string): boolean => hasModels && folders.includes(folderOf(module))
    return {
      name,
      ...code,
      isCheckedBy: check =>
        isInside(check) || (!isForeign(check.module) && machinesIn(check.model).some(one => runs(one, code))),
    }
  }
  const single = machines.filter(one => folderOf(one.module) === '')
  return [...single.map(one => machineSubject(one, program)), ...folders.map(folderSubject)]
}

/** Finds machines by their declared or serialised names, and folders. Returns a message if one is unknown. */
export function subjectsNamed(names: readonly string[], program: TProgram): Subject[] | string {
  const machines = machinesOf(program)
  const all = subjectsOf(program)
  const found: Subject[] = []
  for (const name of new Set(names)) {
    const machine = machines.get(name) ?? [...machines.values()].find(one => one.decl.name.source === name)
    const subject = machine
      ? machineSubject(machine, program)
      : all.find(one => one.name === name.replace(/^spec\/|\/$/g, ''))
    if (!subject)
      return `unknown machine ${name}; available: ${[...new Set([...all.map(one => one.name), ...machines.keys()])].join(', ')}`
    found.push(subject)
  }
  return found
}

export function conditionsOf(
  owners: readonly (TMachine | TFn)[],
  program: TProgram,
  kind: 'conditions' | 'operands' = 'conditions',
): Condition[] {
  const wanted = new Set(owners)
  const modules = [...new Set(owners.map(one => one.module))].sort()
  return modules.flatMap(name =>
    probesOf(program.modules.get(name) as TModule)[kind].filter(one => wanted.has(one.owner)),
  )
}
