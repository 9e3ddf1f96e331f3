import { execSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../spec-loader/project.ts'

// `npm run vsix`. The tools that pack an extension are hundreds of packages, so they are installed only here, in a copy.
const folder = mkdtempSync(path.join(tmpdir(), 'muster-vsix-'))
const out = path.join(packageRoot(), 'dist', 'muster.vsix')
try {
  cpSync(path.join(packageRoot(), 'src', 'editor', 'vscode'), folder, { recursive: true })
  cpSync(path.join(packageRoot(), 'LICENSE'), path.join(folder, 'LICENSE'))
  execSync('npm install --include=dev --ignore-scripts --no-audit --no-fund && npm run package', {
    cwd: folder,
    stdio: 'inherit',
  })
  cpSync(path.join(folder, 'muster.vsix'), out)
  process.stdout.write(`wrote ${out}\n`)
} finally {
  rmSync(folder, { recursive: true })
}
