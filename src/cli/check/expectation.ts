import type { ModelResult } from '../../explore-runner/explore-models.ts'
import type { TModel } from '../../lang/typed.ts'

/** A model without an expected verdict is expected to hold. */
export function withDefaultExpectation(model: TModel, result: ModelResult): ModelResult {
  if (model.expect.verdict !== undefined || result.report.verdict === 'holds') return result
  const unmet = `it has no \`expect\`, so it should hold; found ${result.report.verdict}`
  return { ...result, unmet: [...result.unmet, unmet] }
}
