import { printXml, type Tag, tag } from '../../formats/cib/print-xml.ts'
import { exit, ToolError } from './exit.ts'

/** A tool with this option answers in text or in XML. */
export const outputAs = { outputAs: '--output-as=' }

/** The standard output of a call in both formats. */
export interface Formatted {
  readonly text: string
  readonly xml: readonly Tag[]
}

export function wantsXml(format = 'text'): boolean {
  if (format === 'text' || format === 'xml') return format === 'xml'
  throw new ToolError(exit.unimplemented, 'only --output-as=text and --output-as=xml are supported')
}

/** Pacemaker's envelope for the result of a command line. */
export function xmlResult(
  words: readonly string[],
  content: readonly Tag[],
  code: number = exit.ok,
  message = 'OK',
): string {
  const head = { 'api-version': '2.25', request: words.join(' ') }
  return printXml(tag('pacemaker-result', head, [...content, tag('status', { code, message })]))
}
