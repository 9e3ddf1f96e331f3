import type { StepLink } from '../tracks/tracks.ts'
import { by, make } from './dom.ts'

type Viewer = Window & { readonly showStep?: (link: StepLink) => void }

const packed = new Map(
  [...document.querySelectorAll<HTMLElement>('script.diagram')].map(one => [one.dataset.recording ?? '', one]),
)
const [dialog, chooser] = [by<HTMLDialogElement>('steps'), by<HTMLSelectElement>('recording')]
const frame = dialog.querySelector('iframe') as HTMLIFrameElement
let shown: StepLink | undefined

export const recordings: readonly string[] = [...packed.keys()]

/** Opens the sequence diagram of a recording on a step. It is the page that `muster check` writes for a counterexample. */
export async function openDiagram(link: StepLink): Promise<void> {
  const source = packed.get(link.recording)
  if (!source) return
  const isLoaded = shown?.recording === link.recording
  shown = link
  chooser.value = link.recording
  const isCovered = link.at >= Number(source.dataset.from) - 1000 && link.at <= Number(source.dataset.until) + 60_000
  by('uncovered').textContent = isCovered
    ? ''
    : 'The diagram has no step of that time. muster show --since and --until select another.'
  if (!dialog.open) dialog.showModal()
  // The diagram is drawn before it has loaded, and the jump to the step would undo a key that was pressed meanwhile.
  frame.ariaBusy = 'true'
  if (!isLoaded) {
    const bytes = Uint8Array.from(atob(source.textContent ?? ''), one => one.charCodeAt(0))
    const page = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text()
    await new Promise(resolve => {
      frame.addEventListener('load', resolve, { once: true })
      frame.srcdoc = page
    })
    frame.contentWindow?.addEventListener('keydown', ({ key }) => {
      if (key === 'Escape' && !frame.contentDocument?.querySelector('dialog[open]')) dialog.close()
    })
  }
  frame.contentDocument?.documentElement.setAttribute('data-theme', document.documentElement.dataset.theme ?? '')
  ;(frame.contentWindow as Viewer).showStep?.(link)
  frame.ariaBusy = 'false'
}

export function stepsButton(link: StepLink | undefined, text: string): HTMLElement | undefined {
  if (!link || !packed.has(link.recording)) return undefined
  const button = make('button', 'to-steps', text)
  button.addEventListener('click', () => void openDiagram(link))
  return button
}

chooser.append(...recordings.map(name => new Option(name, name)))
chooser.hidden = recordings.length < 2
chooser.addEventListener('change', () => void openDiagram({ recording: chooser.value, node: -1, at: shown?.at ?? 0 }))
