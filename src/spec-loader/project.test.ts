import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { run as gen } from '../cli/gen/gen.ts'
import * as support from '../core/generated.ts'
import { configureNode } from '../core/index.ts'
import { generatedMachines, linkMachines, loadSpecs, machinesOf, modelsOf } from './load.ts'
import { packageRoot, projectRoot } from './project.ts'
import { folderWith, runCapturingOutput } from './testing/folder.ts'

/** `totem/types`, `Ring` and `Sync` are names of the library too, and votequorum uses their modules. */
const overQuorum = {
  'spec/totem/types.mu': 'type Ring = { size: int }',
  'spec/deep/own.mu': `
    use totem/types: Ring  use muster/totem/types: Regular
    use muster / votequorum: Votequorum
    machine Sync {
      state { last: Ring = Ring(size: 0) }
      on Regular(ring) { var next = ring  next := next with { seq: 1 }  last := Ring(size: next.seq + last.size) }
    }
    stack Mine = Votequorum, Sync`,
}

const specsOf = (files: Record<string, string>) => loadSpecs(path.join(folderWith(files), 'spec'))

describe('a project', () => {
  test('is found from any folder in it, past a spec/ of something else', () => {
    const root = folderWith({ 'spec/a/b.mu': '', 'web/spec/page_spec.rb': '', 'web/spec/.#c.mu': '' })
    mkdirSync(path.join(root, 'web/src'))
    expect(projectRoot(path.join(root, 'web/src'))).toBe(root)
    expect(projectRoot(packageRoot())).toBeUndefined()
  })

  test('may have names of the library, whose machines stay the generated ones', async () => {
    const { program, diagnostics } = await specsOf(overQuorum)
    if (!program) throw new Error(JSON.stringify(diagnostics))
    expect(machinesOf(program).get('Sync')?.module).toBe('deep/own')
    const linked = (await linkMachines(program))('Votequorum')
    expect(linked.step).toBe((await generatedMachines(['Votequorum'])).get('Votequorum')?.step)
    expect(linked.sites[0]?.file).toBe('muster-ha/spec/votequorum/votequorum.mu')
    expect(() => configureNode({ name: 'S', machines: [linked] }, 1)).toThrow('votes is required')
  })

  test('gets the models that it names, with their bases', async () => {
    const { program } = await specsOf({
      'spec/a.mu': 'use corosync/models/nodes: Three\nmodel Two of Three { expect holds }',
    })
    expect(program && [...modelsOf(program).keys()].sort()).toEqual(['RingRules', 'Three', 'Two'])
  })

  test('gets the error for a duplicate machine name in its own file', async () => {
    const { diagnostics } = await specsOf({
      'spec/a.mu': 'use muster/totem/sync: Sync',
      'spec/b.mu': 'machine Sync {}',
    })
    expect(diagnostics.filter(one => one.severity === 'error')).toMatchObject([
      { code: 'MU021', file: expect.stringMatching(/\/spec\/b\.mu$/) },
    ])
  })
})

describe('muster gen in a project', () => {
  test('writes its modules alone, which import public entries', async () => {
    const root = folderWith(overQuorum)
    await runCapturingOutput(() => gen({ spec: path.join(root, 'spec') }))
    expect(readdirSync(path.join(root, 'gen')).sort()).toEqual(['deep', 'sync.md', 'totem'])
    const text = readFileSync(path.join(root, 'gen/deep/own.ts'), 'utf8')
    const imports = [...text.matchAll(/^import (?:type )?\{([^}]*)\} from '(.*)'/gm)]
    expect(imports.map(one => one[2])).toEqual([
      'muster-ha/generated',
      'muster-ha/generated/totem/types',
      'muster-ha/generated/votequorum/votequorum',
      '../totem/types.js',
    ])
    expect(text).toContain('Ring as Ring$')
    expect(Object.keys(support)).toEqual(
      expect.arrayContaining(imports[0]?.[1]?.replace(/type \w+/g, '').match(/\w+/g) ?? ['none']),
    )
  })

  test('follows the options of its compiler', async () => {
    const options = '"allowImportingTsExtensions": true, "noUnusedLocals": true'
    for (const comment of ['', '// ']) {
      const root = folderWith({
        'spec/a.mu': 'opaque A',
        'spec/b.mu': 'use a: A signal B(a: A)',
        'tsconfig.app.json': comment + options,
      })
      await runCapturingOutput(() => gen({ spec: path.join(root, 'spec') }))
      const text = readFileSync(path.join(root, 'gen/b.ts'), 'utf8')
      expect([text.includes('./a.ts'), text.includes('@ts-nocheck')]).toEqual([!comment, !comment])
    }
  })

  test('overwrites nothing that was written by hand', async () => {
    const root = folderWith({ 'spec/a.mu': 'signal A', 'gen/a.ts': 'mine' })
    expect((await runCapturingOutput(() => gen({ spec: path.join(root, 'spec') }))).code).toBe(4)
    expect(readFileSync(path.join(root, 'gen/a.ts'), 'utf8')).toBe('mine')
  })
})
