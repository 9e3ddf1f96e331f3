import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Connection, MessageType, ShowMessageNotification } from 'vscode-languageserver'
import { checkModel } from './check-model.ts'
import { rangeOf, type Workspace } from './workspace.ts'

/** Its arguments are the URI of a document and the name of a model in it. */
export const checkCommand = 'muster.checkModel'

/** Offers "check this model" above each model that can be explored. */
export function serveLenses(connection: Connection, workspace: Workspace, showsDocuments: () => boolean): void {
  const showMessage = (type: MessageType, message: string) =>
    connection.sendNotification(ShowMessageNotification.type, { type, message })
  const modelsIn = async (uri: string) => {
    const found = await workspace.parsed(uri)
    if (!found) return []
    const models = found.analysis.program.modules.get(found.source.module)?.models ?? []
    return models.filter(model => !model.world.running).map(model => ({ ...found, model }))
  }
  // Counterexample pages are kept until the server exits, because a browser may reload them.
  const checks: { readonly folder: string; readonly stop: AbortController }[] = []
  process.once('exit', () => {
    for (const { folder, stop } of checks) {
      stop.abort()
      rmSync(folder, { recursive: true, force: true })
    }
  })

  connection.onCodeLens(async ({ textDocument: { uri } }) =>
    (await modelsIn(uri)).map(({ source, model: { name, span } }) => ({
      range: rangeOf(source, { start: span.start, end: span.start }),
      command: { title: 'check this model', command: checkCommand, arguments: [uri, name] },
    })),
  )

  connection.onExecuteCommand(async ({ arguments: [uri, name] = [] }, request) => {
    const found = (await modelsIn(String(uri))).find(one => one.model.name === name)
    if (!found) return showMessage(MessageType.Error, `there is no model ${name} to check in ${uri}`)
    checks.at(-1)?.stop.abort()
    const [folder, stop] = [mkdtempSync(path.join(tmpdir(), 'muster-check-')), new AbortController()]
    checks.push({ folder, stop })
    const progress = await connection.window.createWorkDoneProgress()
    for (const token of [request, progress.token]) token.onCancellationRequested(() => stop.abort())
    progress.begin(`Checking ${name}`, undefined, undefined, true)
    const { holds, summary, text, page } = await checkModel(name, found.analysis.sources, folder, stop.signal)
    progress.done()
    if (stop.signal.aborted) return
    connection.console.log(text)
    const url = page && pathToFileURL(page).href
    const shown =
      url && showsDocuments() && (await connection.window.showDocument({ uri: url, external: true })).success
    return showMessage(
      holds ? MessageType.Info : MessageType.Warning,
      url && !shown ? `${summary}; see ${url}` : summary,
    )
  })
}
