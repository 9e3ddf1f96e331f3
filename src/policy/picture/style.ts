export const style = `
:root { color-scheme: light dark; --page: #fff; --ink: #1c2430; --line: #c5ccd6; --tint: #eef1f5;
  --green: #cdeed6; --amber: #fde3bd; --blue: #d3e3fd; --red: #fbcaca }
@media (prefers-color-scheme: dark) { :root { --page: #14181f; --ink: #e4e8ee; --line: #465060; --tint: #252c37;
  --green: #1c4a2c; --amber: #5c3f12; --blue: #1f3b69; --red: #6e2323 } }
* { box-sizing: border-box }
body { margin: 24px; font: 14px/1.4 system-ui, sans-serif; background: var(--page); color: var(--ink) }
h1 { font-size: 22px } h2 { font-size: 17px; margin-top: 28px } h3 { font-size: 15px; margin: 0 0 8px }
small { font-weight: normal }
input { font: inherit; padding: 4px 8px; margin-bottom: 12px }
.start, .migrate_from { --tint: var(--green) }
.stop, .migrate_to { --tint: var(--amber) }
.promote, .demote, .reload-agent { --tint: var(--blue) }
.fence, .failed { --tint: var(--red) }
.cards { display: grid; grid-template-columns: repeat(auto-fill, minmax(250px, 1fr)); gap: 12px }
section { border: 1px solid var(--line); border-top-width: 4px; border-radius: 6px; padding: 10px; overflow-wrap: anywhere }
.online { border-top-color: #2f9e55 } .unclean { border-top-color: #d63c3c }
section ul { list-style: none; margin: 0; padding: 0; max-height: 260px; overflow: auto }
section li { background: var(--tint); border-radius: 4px; padding: 2px 8px; margin-top: 3px; font-size: 13px }
.graph { display: flex; align-items: start; overflow: auto; max-height: 90vh; border: 1px solid var(--line); border-radius: 6px }
.lanes { position: sticky; left: 0; background: var(--page); border-right: 1px solid var(--line) }
.lanes div { padding: 8px; font-weight: bold; white-space: nowrap; border-bottom: 1px solid var(--line) }
svg { flex: 1 0 auto; font: 12px monospace }
line, rect { stroke: var(--line) } rect { fill: var(--tint) } text { fill: var(--ink) }
path { fill: none; stroke: #7b8798; opacity: .5 } path.lit { stroke: var(--ink); stroke-width: 2; opacity: 1 }
g:hover rect { stroke: var(--ink) } .dim { opacity: .2 }
`

/** The page works without this script, which only filters and highlights. */
export const script = `
const all = selector => document.querySelectorAll(selector)
document.querySelector('input').oninput = ({ target }) => {
  const lacks = one => !one.firstChild.textContent.toLowerCase().includes(target.value.toLowerCase())
  for (const one of all('section li')) one.hidden = lacks(one)
  for (const one of all('section')) one.hidden = target.value !== '' && !one.querySelector('li:not([hidden])')
  for (const one of all('g')) one.classList.toggle('dim', lacks(one))
}
for (const box of all('g'))
  box.onpointerenter = box.onpointerleave = ({ type }) => {
    for (const line of all('.' + box.id)) line.classList.toggle('lit', type === 'pointerenter')
  }
`
