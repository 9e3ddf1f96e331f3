/** The nodes of a role other than one by what is said of them, in the order of what that is. */
export function bucketsOf(members: readonly number[], self: number, signatures: readonly string[]): number[][] {
  const bySignature = new Map<string, number[]>()
  for (const node of members) {
    if (node === self) continue
    const signature = signatures[node] as string
    const bucket = bySignature.get(signature)
    if (bucket) bucket.push(node)
    else bySignature.set(signature, [node])
  }
  return [...bySignature].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, nodes]) => nodes)
}
