/** Why systemd can have no unit of this name, if that is so (systemd.unit(5)). */
export function whyNoUnit(name: string): string | undefined {
  const stem = name.replace(/\.(?:service|socket|(?:auto)?mount|timer|path|target|swap|slice|scope|device)$/, '')
  const length = name.length + (stem === name ? '.service'.length : 0)
  if (!/^[\w:.\\][\w:.@\\-]*$/.test(stem) || length > 255) return `'${name}' is not a valid systemd unit name`
  return stem.indexOf('@') === stem.length - 1
    ? `${name} is a template, which needs an instance: write ${stem}NAME`
    : undefined
}
