import { choiceOf, partsOfStmt, statementsIn } from '../../lang/interpret/walk.ts'
import type { TBlock, TStmt } from '../../lang/typed.ts'

/** Whether a block may change the step record: its state, its effects, or whether its input counts as refused. */
export function changesStep(block: TBlock): boolean {
  return [...statementsIn(block)].some(stmt => {
    if (choiceOf(stmt)) return true
    switch (stmt.kind) {
      case 'let':
        return stmt.value.kind === 'routineCall'
      case 'assign':
        return 'field' in stmt.target || stmt.value.kind === 'routineCall'
      case 'if':
      case 'for':
      case 'while':
      case 'when':
      case 'match':
      case 'return':
        return false
      default:
        return true
    }
  })
}

/** The locals that a block assigns, without duplicates, in source order. */
export function assigned(block: TBlock): string[] {
  const slots = [...statementsIn(block)].flatMap(stmt =>
    stmt.kind === 'assign' && 'slot' in stmt.target ? [stmt.target.slot] : [],
  )
  return [...new Set(slots)]
}

/** Whether control may reach the end of a block. It is false if every branch of the last statement returns. */
export function fallsThrough(block: TBlock): boolean {
  const last: TStmt | undefined = block.at(-1)
  if (!last) return true
  if (last.kind === 'return') return false
  if (last.kind === 'if') return !last.otherwise || partsOfStmt(last).blocks.some(fallsThrough)
  if (last.kind === 'match') return last.arms.some(arm => fallsThrough(arm.body))
  return true
}
