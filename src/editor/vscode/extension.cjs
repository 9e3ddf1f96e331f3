const { readFileSync } = require('node:fs')
const { createRequire } = require('node:module')
const path = require('node:path')
const { Uri, ViewColumn, window, workspace } = require('vscode')
const { LanguageClient, TransportKind } = require('vscode-languageclient/node')

let client

exports.activate = async () => {
  client = new LanguageClient('muster', 'Muster', server(), {
    documentSelector: [{ scheme: 'file', language: 'muster' }],
    middleware: { window: { showDocument } },
  })
  try {
    await client.start()
  } catch {
    window.showErrorMessage(
      'Muster did not start. Run `npm install` in the project or set `muster.path`, then reload the window.',
    )
  }
}

exports.deactivate = () => (client?.isRunning() ? client.stop() : undefined)

/** Prefers the project's own Muster, so that the editor and the command line agree. */
function server() {
  const command = workspace.getConfiguration('muster').get('path') || installed() || 'muster'
  return {
    ...(command.endsWith('.js') ? { module: command } : { command }),
    args: ['lsp'],
    transport: TransportKind.stdio,
  }
}

function installed() {
  const open = workspace.textDocuments.filter(one => one.languageId === 'muster').map(one => one.uri)
  const folders = (workspace.workspaceFolders ?? []).map(one => Uri.joinPath(one.uri, 'package.json'))
  // For safety, only packages that a file of the workspace resolves are run.
  for (const uri of [...open, ...folders].filter(one => workspace.getWorkspaceFolder(one))) {
    try {
      const manifest = createRequire(uri.fsPath).resolve('muster-ha/package.json')
      return path.join(path.dirname(manifest), JSON.parse(readFileSync(manifest, 'utf8')).bin.muster)
    } catch {
      // Not installed there.
    }
  }
  return undefined
}

/** A counterexample opens beside the spec; that works in a remote window too, where no browser sees the file. */
async function showDocument({ uri }) {
  const file = Uri.parse(uri).fsPath
  const title = `${path.basename(file, '.html')}: counterexample`
  const panel = window.createWebviewPanel('muster.counterexample', title, ViewColumn.Beside, {
    enableScripts: true,
    retainContextWhenHidden: true,
    localResourceRoots: [],
  })
  panel.webview.html = readFileSync(file, 'utf8')
  return { success: true }
}
