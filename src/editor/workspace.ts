import { fileURLToPath, pathToFileURL } from 'node:url'
import {
  type Diagnostic,
  DiagnosticSeverity,
  type Range,
  type TextDocumentPositionParams,
  type TextDocuments,
} from 'vscode-languageserver'
import { TextDocument } from 'vscode-languageserver-textdocument'
import type { Span } from '../core/diagnostic.ts'
import type { SourceTree } from '../lang/elaborate/context.ts'
import { isLibrary } from '../lang/library.ts'
import { type Analysis, analyse, unitOf } from './analysis.ts'
import type { Cursor } from './definition.ts'
import { occurrenceAt } from './syntax.ts'

/** The open documents and the analyses of their projects. After a change, a project is analysed on first use. */
export class Workspace {
  readonly #documents: TextDocuments<TextDocument>
  readonly #current = new Map<string, Promise<Analysis>>()
  readonly #last = new Map<string, Analysis>()

  constructor(documents: TextDocuments<TextDocument>) {
    this.#documents = documents
  }

  changed(): void {
    this.#current.clear()
    const units = this.#units()
    for (const unit of this.#last.keys()) if (!units.has(unit)) this.#last.delete(unit)
  }

  /** Returns `undefined` for a document that does not parse. */
  async parsed(uri: string): Promise<{ analysis: Analysis; source: SourceTree } | undefined> {
    if (!isFile(uri)) return undefined
    const file = fileURLToPath(uri)
    const analysis = await this.#analysis(unitOf(file))
    const source = analysis.trees.find(one => analysis.pathOf(one) === file)
    return source && { analysis, source }
  }

  async cursor({ textDocument, position }: TextDocumentPositionParams): Promise<Cursor | undefined> {
    const found = await this.parsed(textDocument.uri)
    const occurrence = found && occurrenceAt(found.source.tree, documentOf(found.source).offsetAt(position))
    return found && occurrence && { ...found, ...occurrence }
  }

  /** Returns the diagnostics, by URI, for each file of the projects that have an open document. */
  async diagnostics(): Promise<Map<string, Diagnostic[]>> {
    const all = new Map<string, Diagnostic[]>()
    for (const unit of this.#units()) {
      const { sources, diagnostics, pathOf } = await this.#analysis(unit)
      for (const source of sources.filter(one => !isLibrary(one))) {
        const own = diagnostics.filter(one => one.file === source.file)
        all.set(
          this.uriOf(pathOf(source)),
          own.map(({ span, severity, code, message, hint }) => ({
            range: rangeOf(source, span),
            severity: severity === 'error' ? DiagnosticSeverity.Error : DiagnosticSeverity.Warning,
            source: 'muster',
            code,
            message: hint === undefined ? message : `${message}\n${hint}`,
          })),
        )
      }
    }
    return all
  }

  /** Prefers the editor's spelling of an open file's URI, because editors escape different characters. */
  uriOf(file: string): string {
    return this.#open().find(one => fileURLToPath(one.uri) === file)?.uri ?? pathToFileURL(file).href
  }

  #open(): TextDocument[] {
    return this.#documents.all().filter(one => isFile(one.uri))
  }

  #units(): Set<string> {
    return new Set(this.#open().map(one => unitOf(fileURLToPath(one.uri))))
  }

  async #analysis(unit: string): Promise<Analysis> {
    const buffers = new Map(this.#open().map(one => [fileURLToPath(one.uri), one.getText()]))
    const pending = this.#current.get(unit) ?? analyse(unit, buffers, this.#last.get(unit))
    this.#current.set(unit, pending)
    this.#last.set(unit, await pending)
    return pending
  }
}

const isFile = (uri: string) => uri.startsWith('file:')

const documentOf = ({ text }: { readonly text: string }) => TextDocument.create('', 'muster', 0, text)

export function rangeOf(source: { readonly text: string }, { start, end }: Pick<Span, 'start' | 'end'>): Range {
  const document = documentOf(source)
  return { start: document.positionAt(start), end: document.positionAt(end) }
}
