import {
  type ClientCapabilities,
  type Connection,
  DidChangeWatchedFilesNotification,
  type Location,
  type ServerCapabilities,
  TextDocumentSyncKind,
  TextDocuments,
  type TextEdit,
} from 'vscode-languageserver'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { format } from '../lang/format.ts'
import { parse } from '../lang/parse.ts'
import { type Cursor, definitionOf } from './definition.ts'
import { hoverOf } from './hover.ts'
import { checkCommand, serveLenses } from './lens.ts'
import { rangeOf, Workspace } from './workspace.ts'

/** Milliseconds without a keystroke before the text is checked. */
const pause = 150

const capabilities: ServerCapabilities = {
  textDocumentSync: TextDocumentSyncKind.Incremental,
  definitionProvider: true,
  hoverProvider: true,
  documentFormattingProvider: true,
  codeLensProvider: {},
  executeCommandProvider: { commands: [checkCommand] },
}

/** Starts the language server. `workspace` analyses the open documents; `definition`, `hover` and `lens` answer requests. */
export function serve(connection: Connection): void {
  const documents = new TextDocuments(TextDocument)
  const workspace = new Workspace(documents)
  let client: ClientCapabilities = {}
  connection.onInitialize(params => {
    client = params.capabilities
    return { capabilities, serverInfo: { name: 'muster' } }
  })
  connection.onInitialized(() => {
    if (!client.workspace?.didChangeWatchedFiles?.dynamicRegistration) return
    connection.client
      .register(DidChangeWatchedFilesNotification.type, { watchers: [{ globPattern: '**/*.mu' }] })
      .catch(error => connection.console.warn(`files are not watched: ${error}`))
  })

  const changed = publisher(connection, workspace)
  documents.onDidChangeContent(changed)
  documents.onDidClose(changed)
  connection.onDidChangeWatchedFiles(changed)

  connection.onDefinition(async params => {
    const cursor = await workspace.cursor(params)
    return cursor && locationOf(cursor, workspace)
  })
  connection.onHover(async params => {
    const cursor = await workspace.cursor(params)
    const value = cursor && hoverOf(cursor)
    return cursor && value
      ? { contents: { kind: 'markdown', value }, range: rangeOf(cursor.source, cursor.name.span) }
      : null
  })
  connection.onDocumentFormatting(({ textDocument }) => formatting(documents.get(textDocument.uri)?.getText() ?? ''))
  serveLenses(connection, workspace, () => client.window?.showDocument?.support === true)

  documents.listen(connection)
  connection.listen()
}

/** Returns a debounced change handler. It publishes diagnostics, and clears those of files that are no longer analysed. */
function publisher(connection: Connection, workspace: Workspace): () => void {
  let timer: NodeJS.Timeout | undefined
  let published: string[] = []
  const publish = async () => {
    const now = await workspace.diagnostics()
    const uris = new Set([...published, ...now.keys()])
    published = [...now].filter(([, all]) => all.length > 0).map(([uri]) => uri)
    await Promise.all([...uris].map(uri => connection.sendDiagnostics({ uri, diagnostics: now.get(uri) ?? [] })))
  }
  return () => {
    workspace.changed()
    clearTimeout(timer)
    timer = setTimeout(() => publish().catch(error => connection.console.error(String(error.stack))), pause)
  }
}

function locationOf(cursor: Cursor, workspace: Workspace): Location | undefined {
  const {
    analysis,
    name,
    around: [node],
  } = cursor
  const isModule = node?.kind === 'use' && node.module === name
  const declaration = isModule ? undefined : definitionOf(cursor)
  const source = isModule ? analysis.sources.find(one => one.module === name.text) : declaration?.source
  const span = declaration?.name.span ?? { start: 0, end: 0 }
  return source && { uri: workspace.uriOf(analysis.pathOf(source)), range: rangeOf(source, span) }
}

function formatting(text: string): TextEdit[] {
  const { tree } = parse(text, '')
  const newText = tree ? format(tree) : text
  return newText === text ? [] : [{ range: rangeOf({ text }, { start: 0, end: text.length }), newText }]
}
