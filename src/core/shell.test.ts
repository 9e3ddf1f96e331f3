import { execFileSync } from 'node:child_process'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { seed } from '../testing/random.ts'
import { shellWord } from './shell.ts'

test('usual ids and paths are not quoted', () => {
  const usual = ['web', 'db:0', 'vm_100.a-b', '../logs/alpha.log', 'nginx@shop', 'alpha.log=1', '-']
  expect(usual.map(shellWord)).toEqual(usual)
})

test('other values are quoted', () => {
  expect(['web;id', '', '~', "it's"].map(shellWord)).toEqual(["'web;id'", "''", "'~'", "'it'\\''s'"])
})

test('a shell reads each value back as one word', async () => {
  const unit = fc.constantFrom(...'z9-=:,@%+ \t\n\'"\\$`;&|()*?[]{}#~!é')
  const values = await fc.sample(fc.string({ unit, maxLength: 6 }), { seed, numRuns: 300 })
  const output = execFileSync('sh', ['-c', `printf '%s\\0' ${values.map(shellWord).join(' ')}`], { encoding: 'utf8' })
  expect(output.split('\0').slice(0, -1)).toEqual(values)
})
