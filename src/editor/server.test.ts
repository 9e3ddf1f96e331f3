import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { type CodeLens, createMessageConnection, type PublishDiagnosticsParams } from 'vscode-languageserver/node'
import { folderWith } from '../spec-loader/testing/folder.ts'
import { cli } from '../testing/muster.ts'

const lamp =
  'signal Press\nmachine Lamp { state { lit: bool = false } on Press { lit := not lit } }\nstack Lamps = Lamp'
const model = `use lamp: Lamps, Press\r
model Dark { nodes 1 of Lamps world { operator Press at any node }\r
always dark: forall n in nodes: not n.lit }`

test('muster lsp follows unsaved files, and checks a model of them', async () => {
  const root = folderWith({ 'a b/spec/lamp.mu': lamp })
  const uri = (name: string) => pathToFileURL(path.join(root, 'a b/spec', `${name}.mu`)).href
  const server = spawn(process.execPath, [cli, 'lsp', '--stdio'])
  onTestFinished(() => void server.kill())
  const editor = createMessageConnection(server.stdout, server.stdin)
  editor.listen()
  /** The diagnostics of the model's file after an event. */
  const after = (event: string, textDocument: object, rest = {}) =>
    new Promise(resolve => {
      editor.onNotification('textDocument/publishDiagnostics', (told: PublishDiagnosticsParams) => {
        if (told.uri === uri('model')) resolve(told.diagnostics)
      })
      editor.sendNotification(`textDocument/${event}`, { textDocument: { version: 1, ...textDocument }, ...rest })
    })
  const ask = <T>(what: string) =>
    editor.sendRequest<T>(`textDocument/${what}`, {
      textDocument: { uri: uri('model') },
      position: { line: 2, character: 39 },
    })
  await editor.sendRequest('initialize', { capabilities: { window: { showDocument: { support: true } } } })

  expect(await after('didOpen', { uri: uri('model'), text: 'model {' })).toMatchObject([{ severity: 1 }])
  expect(await ask('formatting')).toEqual([])
  expect(await after('didChange', { uri: uri('model') }, { contentChanges: [{ text: model }] })).toEqual([])
  expect(await after('didOpen', { uri: uri('lamp'), text: lamp.replaceAll('lit', 'shines') })).toMatchObject([
    { severity: 1, range: { start: { line: 2 } } },
  ])
  expect(await after('didClose', { uri: uri('lamp') })).toEqual([])

  expect(await ask('definition')).toMatchObject({ uri: uri('lamp'), range: { start: { line: 1, character: 23 } } })
  expect(await ask('hover')).toMatchObject({ contents: { value: expect.stringContaining('lit: bool') } })
  expect(await ask('formatting')).toMatchObject([{ newText: expect.stringContaining('{\n  nodes 1 of Lamps\n') }])

  let page = ''
  editor.onRequest('window/showDocument', (shown: { uri: string }) => {
    page = shown.uri
    return { success: true }
  })
  const [lens] = await ask<CodeLens[]>('codeLens')
  await editor.sendRequest('workspace/executeCommand', lens?.command)
  expect(readFileSync(new URL(page), 'utf8')).toContain('Press')

  await editor.sendRequest('shutdown')
  editor.sendNotification('exit')
  expect(await once(server, 'exit')).toEqual([0, null])
  expect(existsSync(new URL(page))).toBe(false)
})
