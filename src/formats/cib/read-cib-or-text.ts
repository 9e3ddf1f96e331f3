import { cibFrom, type ReadCib, readCib } from './read-cib.ts'
import { isMonitorXml, isXml } from './recognise.ts'
import { monitorText } from './text/monitor-xml.ts'
import { readText } from './text/read-text.ts'

/** Reads a CIB as XML, or as the text of pcs or crm. Missing information is assumed, so the result is for analysis only. */
export function readCibOrText(text: string, file: string): ReadCib {
  if (isXml(text)) return readCib(text, file)
  if (isMonitorXml(text)) return readMonitorXml(text, file)
  // The shell command that printed the XML may precede it.
  const begin = text.slice(0, 4_096).search(/^ *<cib[\s>]/m)
  if (begin < 0) return cibFrom(readText(text, file), text, file)
  const end = text.lastIndexOf('</cib>')
  return readCib(
    text.slice(0, begin).replace(/./g, ' ') + text.slice(begin, end < 0 ? undefined : end + '</cib>'.length),
    file,
  )
}

function readMonitorXml(xml: string, file: string): ReadCib {
  const text = monitorText(xml)
  const read = cibFrom(readText(text, file), text, file)
  const message = 'this output of crm_mon has no nodes and no resources'
  return { ...read, diagnostics: read.diagnostics.map(one => (one.code === 'CB004' ? { ...one, message } : one)) }
}
