import { formatVersion } from './format.ts'
/** The texts of `muster explain` for errors in trace files. */
export const traceCodes: Readonly<Record<string, { readonly title: string; readonly explanation: string }>> = {
  TR001: {
    title: 'A line is not JSON',
    explanation:
      'Each line of a trace is one JSON object. Only the last line of an incarnation may be truncated, as happens in a crash.',
  },
  TR002: {
    title: 'A line is too long, too deeply nested, or not UTF-8',
    explanation:
      'A line of a trace has at most 64 MiB, is nested at most 400 deep, and is UTF-8. Any other line is rejected before it is parsed.',
  },
  TR003: {
    title: 'A line does not have the form of a header or an event',
    explanation:
      'src/trace/trace.schema.json (muster conform --schema) defines which members a header and an event have, and the ' +
      'types of the spec define the values: sets and maps ascending, integers within their ranges, no other fields.',
  },
  TR004: {
    title: 'An event has no header',
    explanation:
      'The header with the node, its machines and their configuration must precede the first event of an incarnation.',
  },
  TR005: {
    title: 'Unsupported trace version',
    explanation: `This Muster reads version ${formatVersion} of the trace format.`,
  },
  TR006: {
    title: 'The file cannot be read',
    explanation: 'It does not exist, is a directory, is empty, or permission is denied.',
  },
  TR007: {
    title: 'A line of a plain trace cannot be parsed',
    explanation:
      'It names what the spec does not have, or lacks a value. src/docs/conform.md says which lines a program ' +
      'writes, and how a mapping (muster conform --map) translates other names.',
  },
}
