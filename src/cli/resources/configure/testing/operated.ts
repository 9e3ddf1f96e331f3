import { deepStrictEqual, ok, strictEqual } from 'node:assert'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { type LoneNode, loneNode } from '../../../../runtime/resources/operator/testing/lone-node.ts'
import { muster } from '../../../../testing/muster.ts'

interface Hooks {
  readonly beforeEach: (run: () => Promise<void>) => void
  readonly afterEach: (run: () => Promise<void>) => void
}

/** Gives each test a lone node with this CIB, and the commands of its operator. */
export function operated({ beforeEach, afterEach }: Hooks, cib: string) {
  let node: LoneNode
  beforeEach(async () => {
    node = await loneNode(cib)
  })
  afterEach(() => node.close())

  const typed = (line: string): ReturnType<typeof muster> => muster(...line.split(' '), '--state', node.folder)
  async function done(line: string): Promise<string> {
    const { status, stdout, stderr } = await typed(line)
    strictEqual(status, 0, `${line}: ${stderr}`)
    return stdout
  }
  const exported = (): Promise<string> => done('cib export --no-status')
  function saved(text: string | Buffer): string {
    writeFileSync(path.join(node.folder, 'a.crm'), text)
    return path.join(node.folder, 'a.crm')
  }
  async function refused(line: string, why: string, status = 1): Promise<void> {
    const before = await exported()
    const result = await typed(line)
    deepStrictEqual([result.status, result.stdout], [status, ''], `${line}: ${result.stdout}${result.stderr}`)
    ok(result.stderr.includes(why), result.stderr)
    strictEqual(await exported(), before)
  }
  /** Calls one of Pacemaker's tools, as the agent of `instance` if that is given. */
  async function tool(line: string, instance?: string): Promise<void> {
    const [name, ...args] = line.split(' ')
    const answer = await node.resources.requests?.tool?.({ do: 'tool', tool: name, args, instance } as never, 0)
    strictEqual((answer as { readonly code?: number }).code, 0, JSON.stringify(answer))
  }
  return { node: (): LoneNode => node, typed, done, exported, saved, refused, tool }
}
