import { xml } from './escape.ts'
import { page, type ViewerParts } from './html.ts'
import { type Chart, chartHtml, summaryHtml } from './tracks/html.ts'

/** The view model of an incident: the diagnoses, a timeline with tracks, and the events with one lane per node. */
export interface Lanes {
  readonly title: string
  /** Logs without times have none. */
  readonly chart?: Chart | undefined
  readonly answers: readonly LaneAnswer[]
  readonly advice: readonly Cited[]
  readonly lanes: readonly string[]
  readonly rows: readonly Row[]
  /** Notes on input that was not read or is not shown. */
  readonly notes: readonly string[]
}

interface Cited {
  readonly text: string
  /** Each is `FILE:LINE`. */
  readonly places: readonly string[]
}

export interface LaneAnswer {
  readonly time: string
  readonly what: string
  readonly why: string
  readonly over: string
  readonly chain: readonly (Cited & {
    readonly role: string
    readonly time: string
    readonly inferred: boolean
    /** The timeline rows of this link's log lines. An outage lasts from the first to the last. */
    readonly rows: readonly number[]
  })[]
  readonly replay: { readonly heading: string; readonly rows: readonly (readonly [string, string])[] } | undefined
  readonly unknown: readonly string[]
}

export interface Row {
  readonly time: string
  /** The time since the previous row, if it is long. */
  readonly pause?: string
  readonly cards: readonly Card[]
}

export interface Card extends Cited {
  readonly lane: number
  readonly kind: string
  /** The links of causal chains that cite this event. */
  readonly steps: readonly { readonly answer: number; readonly step: number; readonly role: string }[]
}

/** Renders an incident as static HTML, so that all but the chart can be printed and read without the script. */
export function lanesHtml(given: Lanes, parts: ViewerParts): string {
  const { title, chart, answers, advice, notes } = given
  const folder = commonFolder(given.rows.flatMap(({ cards }) => cards.flatMap(({ places }) => places)))
  const cite = ({ places }: Cited) =>
    places.map(one => `<code>${xml(one.startsWith(folder) ? one.slice(folder.length) : one)}</code>`).join(' ')
  const list = (heading: string, all: readonly Cited[]) =>
    all.length === 0
      ? ''
      : `<h2>${heading}</h2><ul>${all.map(one => `<li>${xml(one.text)} ${cite(one)}</li>`).join('')}</ul>`
  const [first, ...others] = answers.map((one, i) => answerHtml(one, i, cite, folder))
  const above = chart ? summaryHtml(chart) + chartHtml(chart) : ''
  const isOfTraces = chart?.verdict !== undefined
  const diagram = chart?.diagrams?.length ? '<button id="diagram" type="button">sequence diagram</button>' : ''
  const links = above && `<a href="#answers">diagnosis</a><a href="#timeline">events</a>${diagram}`
  const none = `No incident was recognised in these ${isOfTraces ? 'traces' : 'files'}. Those of the other nodes may have one.`
  const body = `<header><h1>${xml(title)}</h1><nav>${links}<button id="theme" type="button">light / dark</button></nav></header>
${above}
<section id="answers">${above && '<h2>Diagnosis</h2>'}
${first ?? `<h2>No incident</h2><p>${none}</p>`}
${others.length === 0 ? '' : `<details id="others"${others.length < 4 ? ' open' : ''}><summary>${others.length} more</summary>${others.join('\n')}</details>`}
${list('What to check', advice)}
${notes.length === 0 ? '' : `<h2>Left out</h2><ul id="notes">${notes.map(one => `<li>${xml(one)}</li>`).join('')}</ul>`}
</section>
<section id="timeline">
<div id="tools"><h2>Events</h2>
<label>search <input id="search" type="search" autocomplete="off"></label>
<label${answers.length === 0 ? ' hidden' : ''}><input id="chains" type="checkbox"> chains only</label>
<span id="count" role="status"></span>
<span class="soft">Each event is under the node it is about${isOfTraces ? '' : ", by its writer's clock"}.${folder === '' ? '' : ` Files are in <code>${xml(folder)}</code>`}</span></div>
<div id="scroll" tabindex="0" aria-label="events" style="--lanes: ${Math.max(1, given.lanes.length)}"><div id="rows">
<div id="heads"><span>time</span>${given.lanes.map(one => `<b>${xml(one)}</b>`).join('')}</div>
${rowsHtml(given, cite)}
</div></div>
</section>`
  return page(title, body, parts)
}

type Cite = (one: Cited) => string

function answerHtml(
  { time, what, why, over, chain, replay, unknown }: LaneAnswer,
  i: number,
  cite: Cite,
  folder: string,
): string {
  const links = chain.map((link, step) => {
    const label = link.role === 'outage' ? 'outage' : `${step + 1} ${link.role}`
    const href = link.rows[0] === undefined ? '' : ` href="#event-${link.rows[0]}"`
    const how = link.inferred ? ' <em>inferred</em>' : ''
    return `<li><a class="step ${xml(link.role)}"${href}>${xml(label)}</a><time>${xml(link.time)}</time><span>${xml(link.text)}${how} ${cite(link)}</span></li>`
  })
  const replayed = replay ? replayHtml(replay, folder) : ''
  const open = unknown.map(one => `<p class="unknown"><b>Open:</b> ${xml(one)}</p>`)
  const parts = Object.entries({ What: what, Why: why, Over: over }).flatMap(([label, text]) =>
    text === '' ? [] : `<span class="part"><b>${label}:</b> <span>${xml(text)}</span></span>`,
  )
  const content = `<span class="soft">${i === 0 ? 'Answer' : `Answer ${i + 1}`}${time === '' ? '' : `, ${xml(time)}`}</span> <strong>${parts.join(' ')}</strong>`
  return `<details class="answer"${i === 0 ? ' open' : ''}><summary>${content}</summary><ol>${links.join('')}</ol>${replayed}${open.join('')}</details>`
}

/** One list per cause, each starting with its `actions` row. `->` becomes an arrow, because a line could break inside it. */
function replayHtml({ heading, rows }: NonNullable<LaneAnswer['replay']>, folder: string): string {
  const text = (content: string) =>
    xml(content.replaceAll(` ${folder}`, ' ').replaceAll(`(${folder}`, '(').replaceAll(' -> ', ' → '))
  const items = rows.map(
    ([label, content], i) =>
      `${label === 'actions' && i > 0 ? '</dl><dl>' : ''}<dt>${xml(label)}</dt><dd>${text(content)}</dd>`,
  )
  return `<div class="replay"><h2>${text(heading)}</h2>${rows.length > 0 ? `<dl>${items.join('')}</dl>` : ''}</div>`
}

function rowsHtml({ rows, lanes, answers }: Lanes, cite: Cite): string {
  const outages = answers.flatMap(({ chain }) =>
    chain.filter(({ role, rows: ends }) => role === 'outage' && ends.length > 1),
  )
  const cardHtml = (card: Card) => {
    const steps = card.steps.map(
      ({ answer, step, role }) =>
        `<span class="step ${xml(role)}">${step + 1} ${xml(role)}${answers.length > 1 ? ` of answer ${answer + 1}` : ''}</span> `,
    )
    return `<div class="card${steps.length > 0 ? ' linked' : ''}" style="grid-column: ${card.lane + 2}"><b>${xml(lanes[card.lane] ?? '')}</b> ${steps.join('')}${xml(card.text)} <small>${xml(card.kind)} ${cite(card)}</small></div>`
  }
  return rows
    .map(({ time, pause, cards }, i) => {
      const down = outages.filter(({ rows: ends }) => Math.min(...ends) <= i && i <= Math.max(...ends))
      const begins = down.some(({ rows: ends }) => Math.min(...ends) === i)
      const marks = `${pause ? `<small>${xml(pause)} later</small>` : ''}${xml(time)}${begins ? '<small class="begins">without service</small>' : ''}`
      return `<div class="row${down.length > 0 ? ' down' : ''}${pause ? ' later' : ''}" id="event-${i}"><time>${marks}</time>${cards.map(cardHtml).join('')}</div>`
    })
    .join('\n')
}

/** Returns the folder that all paths share, with its last slash. */
export function commonFolder([first = '', ...others]: readonly string[]): string {
  let folder = first.slice(0, first.lastIndexOf('/') + 1)
  for (const other of others) while (!other.startsWith(folder)) folder = folder.replace(/[^/]*\/$/, '')
  return folder
}
