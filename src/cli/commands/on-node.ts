import type { Ask } from '../shared/live.ts'
import { withState } from './operating.ts'
import { setExitCode, type Verb } from './verb.ts'

type Run = (options: never, ...operands: never[]) => Promise<number>
type RunOnNode = (node: Ask, options: never, ...operands: never[]) => Promise<number>

/** Lets a verb call a function with its options and operands, and reports that function's expected errors. */
export function calling(verb: Verb, load: () => Promise<Run>): Verb {
  return verb.action(async () => {
    const [{ withErrorReport }, run] = await Promise.all([import('../resources/change.ts'), load()])
    return setExitCode(
      withErrorReport(verb.parent?.name() ?? '', verb.opts(), () =>
        run(verb.opts() as never, ...(verb.processedArgs as never[])),
      ),
    )
  })
}

/** Lets a verb call the function `name` of a module, with the running node as its first argument. */
export function onNode<Name extends string>(
  verb: Verb,
  load: () => Promise<Record<NoInfer<Name>, RunOnNode>>,
  name: Name,
): Verb {
  return calling(verb, async () => {
    const [{ nodeAt }, module] = await Promise.all([import('../shared/live.ts'), load()])
    return (options, ...operands) =>
      withState<{ readonly state: string }>(options, given => module[name](nodeAt(given.state), options, ...operands), [
        'node',
      ])
  })
}
