/** An empty text counts as XML, whose reader says what it lacks. */
export function isXml(text: string): boolean {
  return /^\s*(?:<(?!pre>|code>)|$)/.test(text)
}

const signs =
  /(?:^|[\s#$])(?:pcs (?:-\S+|resource|constraint|stonith|property|status|config)|crm (?:configure|status))\s|^[>\t ]{0,20}(?:primitive \S+ \S|(?:coll?ocation|order|location) \S+ .{0,200}: |node (?:\d+:|\$id=))| \(class=\w| Constraints:|Online: \[|\((?:ocf|stonith):\S{1,200}\):/m

/** Whether a text begins as one that `readPosted` is for. */
export function looksPosted(head: string): boolean {
  return /<cib[\s>]/.test(head) || signs.test(head)
}
