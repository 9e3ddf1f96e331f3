import { gzipSync } from 'node:zlib'
import { scriptJson, xml } from '../escape.ts'
import type { Look, Tracks } from './tracks.ts'

/** The part of a page that shows time from left to right. */
export interface Chart {
  readonly tracks: Tracks
  /** Logs have none. */
  readonly verdict?: {
    readonly judgement: string
    readonly text: string
    /** The checker's report of a rejection. */
    readonly details?: string | undefined
    readonly warnings?: readonly string[]
  }
  /** The page of each recording's sequence diagram, with the times of its first and last step. */
  readonly diagrams?: readonly {
    readonly recording: string
    readonly from: number
    readonly until: number
    readonly page: string
  }[]
}

const legend: readonly (readonly [Look, string])[] = [
  ['up', 'running'],
  ['promoted', 'promoted'],
  ['changing', 'in transition'],
  ['inquorate', 'no quorum'],
  ['failed', 'failed'],
  ['unknown', 'unknown'],
  ['reported', 'no trace, but heard'],
  ['off', 'fenced'],
  ['stopped', 'stopped'],
  ['delay', 'delay'],
  ['outage', 'outage'],
]
const signs: Readonly<Record<string, string>> = { accepted: '✓', rejected: '✕' }

/** The verdict, what is special about these traces, and the headline of the incident. */
export function summaryHtml({ tracks: { incidents, opening }, verdict }: Chart): string {
  const none = verdict ? 'The traces show no fault and no outage.' : 'The diagnosis is below the timeline.'
  const headline = `<p id="incident" aria-live="polite">${xml(incidents[opening]?.sentence ?? none)}</p>`
  if (!verdict) return `<section id="summary">${headline}</section>`
  const { judgement, text, details, warnings = [] } = verdict
  return `<section id="summary">
<p id="verdict"><b class="${xml(judgement)}">${signs[judgement] ?? '?'} ${xml(judgement)}</b> ${xml(text)}</p>
${details ? `<pre id="rejection">${xml(details)}</pre>` : ''}
${warnings.map(one => `<p class="warning">${xml(one)}</p>`).join('')}
${headline}
</section>`
}

/** The script fills these elements. A diagram is compressed, and is unpacked only when it is opened. */
export function chartHtml({ tracks, diagrams = [] }: Chart): string {
  const looks = new Set(tracks.tracks.flatMap(({ bars }) => bars.map(one => one.look)))
  const keys = legend.flatMap(([look, text]) => (looks.has(look) ? `<span><i class="${look}"></i>${text}</span>` : []))
  const packed = diagrams.map(
    ({ recording, from, until, page }) =>
      `<script type="text/plain" class="diagram" data-recording="${xml(recording)}" data-from="${from}" data-until="${until}">${gzipSync(page).toString('base64')}</script>`,
  )
  return `<section id="chart">
<div id="top">
<div id="controls">
<span id="stepper"><button id="previous" type="button" aria-label="previous incident">‹</button><span id="position"></span><button id="next" type="button" aria-label="next incident">›</button></span>
<span><button id="out" type="button" aria-label="zoom out">−</button><button id="in" type="button" aria-label="zoom in">+</button><button id="whole" type="button">all</button></span>
<input id="filter" type="search" autocomplete="off" placeholder="filter by name" aria-label="filter the tracks by name">
<label id="few"><input id="affected" type="checkbox"> only resources that change here</label>
<span id="legend">${keys.join('')}</span>
</div>
<div id="scale"><div id="clock"></div><div id="rulers"><div id="overview" title="All of the recorded time. Click to go there."></div><svg id="axis" height="22" aria-hidden="true"></svg><div id="flags"></div></div></div>
</div>
<div id="board"><div id="names"></div><div id="plot" tabindex="0" role="application" aria-label="timeline: the arrow keys select events, W and S zoom, A and D pan"></div></div>
<p id="empty" role="status" hidden></p>
<div id="panel"><div id="details" aria-live="polite"></div><div id="status"></div></div>
</section>
<dialog id="steps"><form method="dialog"><b>Sequence diagram</b><select id="recording" aria-label="recording"></select><span id="uncovered"></span><button>back to the timeline</button></form><iframe title="sequence diagram"></iframe></dialog>
<script type="application/json" id="tracks">${scriptJson(tracks)}</script>
${packed.join('\n')}`
}
