import { braces, commas, type Doc, group, indent, line, listOf, newline } from './format-doc.ts'
import { argsDoc, besideBudget, exprDoc, hanging, namedDoc, rangesDoc, sourceDoc } from './format-expr.ts'
import { identDoc, namesDoc } from './format-names.ts'
import { timerDoc } from './format-stmt.ts'
import { stack, type Trivia } from './format-trivia.ts'
import { writeDuration, writeNumber, writeText } from './literals.ts'
import type {
  Act,
  Config,
  LinkOption,
  ModelPart,
  MutantDecl,
  Outcome,
  PropertyDecl,
  ScenarioDecl,
  WorldClause,
} from './tree.ts'

export function propertyDoc(trivia: Trivia, property: PropertyDecl): Doc {
  const { temporal, severity, name, each, condition, goal, deadline } = property
  const label: Doc = [
    `${temporal} `,
    severity ? `${severity} ` : '',
    identDoc(trivia, name),
    each ? [' for ', rangesDoc(trivia, each)] : '',
    ':',
  ]
  if (!goal) return [label, hanging(trivia, condition)]
  const first = exprDoc(trivia, condition)
  const second = exprDoc(trivia, goal)
  const within: Doc = deadline ? [line, 'within ', exprDoc(trivia, deadline)] : ''
  return group([label, indent(line, first, line, '~> ', second, within)])
}

export function modelPartDoc(trivia: Trivia, part: Exclude<ModelPart, PropertyDecl>): Doc {
  switch (part.kind) {
    case 'nodes': {
      if (part.count === undefined) {
        const name: Doc = part.group ? [' ', identDoc(trivia, part.group)] : ''
        return ['nodes', name, part.configs.length === 0 ? ' {}' : configsDoc(trivia, part.configs, ' ')]
      }
      const name: Doc = part.group ? [identDoc(trivia, part.group), ': '] : ''
      const of: Doc = part.stack ? [' of ', identDoc(trivia, part.stack)] : ''
      return ['nodes ', name, writeNumber(part.count), of, configsDoc(trivia, part.configs, ' ')]
    }
    case 'world':
      return worldDoc(trivia, part)
    case 'monitors':
      return ['monitors ', listOf(part.names.map(name => identDoc(trivia, name)))]
    case 'deployed':
      return 'deployed settings'
    case 'assume':
      return ['assume within ', listOf(part.bounds.map(name => identDoc(trivia, name)))]
    case 'fair':
      return [`fair ${part.strength} `, listOf(part.words.map(word => identDoc(trivia, word)))]
    case 'expect':
      return ['expect ', listOf(part.outcomes.map(outcome => outcomeDoc(trivia, outcome)))]
    case 'within': {
      const name = identDoc(trivia, part.name)
      return ['within ', name, ':', hanging(trivia, part.bound)]
    }
    case 'refines': {
      const head: Doc = ['refines ', identDoc(trivia, part.name), ': ', identDoc(trivia, part.model), ' ']
      const pairs = part.mapping.map(one =>
        group([exprDoc(trivia, one.concrete), indent(line, 'as ', exprDoc(trivia, one.abstract))]),
      )
      return [head, braces(pairs, trivia.before(part.span.end))]
    }
    case 'begins': {
      const name = identDoc(trivia, part.name)
      return ['begins ', name, ':', hanging(trivia, part.when)]
    }
    case 'deadlock':
      return part.unless ? ['no deadlock unless', hanging(trivia, part.unless)] : 'no deadlock'
  }
}

/** Budgets alone may stand on one line; a world with links, views or operators has a line for each clause. */
function worldDoc(trivia: Trivia, world: Extract<ModelPart, { readonly kind: 'world' }>): Doc {
  const { clauses, span } = world
  if (clauses.length === 0) return ['world {', trivia.before(span.end), '}']
  const inner = stack(trivia, clauses, { print: clause => clauseDoc(trivia, clause), end: span.end })
  const budgets = clauses.every(clause => clause.kind === 'faults' || clause.kind === 'timersEarly')
  if (!budgets || clauses.length > 3) return ['world {', indent(inner), newline, '}']
  return group(['world {', indent(budgetLine(inner)), line, '}'], 100)
}

function budgetLine(doc: Doc): Doc {
  if (!Array.isArray(doc)) return doc
  return (doc as readonly Doc[]).map(one =>
    typeof one === 'object' && 'kind' in one && one.kind === 'newline' && !one.blank
      ? { kind: 'line', flat: one.flat }
      : one,
  )
}

function clauseDoc(trivia: Trivia, clause: WorldClause): Doc {
  switch (clause.kind) {
    case 'links': {
      const options = clause.options.map(option => [', ', optionDoc(trivia, option)])
      return ['links ', clause.transport, options]
    }
    case 'faults':
      return [clause.fault + budget(clause.most), clause.at ? [' at ', namesDoc(trivia, clause.at)] : '']
    case 'timerEarly': {
      const head: Doc = ['timer ', namesDoc(trivia, clause.timers), ` early${budget(clause.most)}`]
      return clause.peer ? [head, ' unless ', identDoc(trivia, clause.peer), ' down'] : head
    }
    case 'timersEarly':
      return `timers early${budget(clause.most)}`
    case 'clocks': {
      if (clause.running) {
        const { least, most, signals } = clause.running
        return [
          `clocks running, every ${writeDuration(least)} .. ${writeDuration(most)}`,
          signals.map(({ role, signal }) => [`, ${role} `, identDoc(trivia, signal)]),
        ]
      }
      if (!clause.timed) return 'clocks untimed'
      const { tick, drift } = clause.timed
      const rate = drift ? `, drift ${writeNumber(drift.by)} in ${writeNumber(drift.per)}` : ''
      return `clocks timed, tick ${writeDuration(tick)}${rate}`
    }
    case 'schedule':
      return ['schedule', actsDoc(trivia, clause.acts, clause.span.end)]
    case 'initially':
    case 'operator': {
      const signal = identDoc(trivia, clause.signal)
      const choices = clause.choices.map(choice => {
        const name = identDoc(trivia, choice.name)
        return [name, ' in ', sourceDoc(trivia, choice.source)]
      })
      const offered: Doc = choices.length > 0 ? ['(', commas(choices), ')'] : ''
      const at: Doc = clause.at ? exprDoc(trivia, clause.at, besideBudget) : 'any node'
      const head: Doc = [`${clause.kind} `, signal, offered, ' at ', at]
      if (clause.kind === 'operator') return [head, budget(clause.most)]
      return clause.where ? group([head, indent(line, 'where ', exprDoc(trivia, clause.where))]) : head
    }
    case 'gone':
      return ['gone after ', identDoc(trivia, clause.signal)]
    case 'views':
      return [
        'views ',
        namesDoc(trivia, [clause.installed, clause.multicast, clause.deliver]),
        clause.anyOrder ? ', any order' : '',
        clause.turns ? [', turns ', identDoc(trivia, clause.turns)] : '',
      ]
  }
}

function budget(most: number | undefined): string {
  return most === undefined ? '' : ` <= ${writeNumber(most)}`
}

function optionDoc(trivia: Trivia, option: LinkOption): Doc {
  if (option.kind === 'budget') return option.name + budget(option.most)
  if (option.kind === 'oneOrder') return 'one order'
  if (option.kind === 'notice') return ['notice ', identDoc(trivia, option.signal)]
  const least = exprDoc(trivia, option.least, besideBudget)
  return ['delay ', least, ' .. ', exprDoc(trivia, option.most, besideBudget)]
}

/** `{ a: 1, Machine { b: 2 } }`, or nothing. */
function configsDoc(trivia: Trivia, configs: readonly Config[], before: string): Doc {
  if (configs.length === 0) return ''
  const docs = configs.map(config => {
    if (config.kind === 'setting') return namedDoc(trivia, config)
    const machine = identDoc(trivia, config.machine)
    return [
      machine,
      ' ',
      braces(
        config.settings.map(setting => namedDoc(trivia, setting)),
        trivia.before(config.span.end),
      ),
    ]
  })
  return [before, braces(docs)]
}

function outcomeDoc(trivia: Trivia, outcome: Outcome): Doc {
  switch (outcome.kind) {
    case 'verdict':
      return outcome.verdict
    case 'count':
      return `${outcome.what} ${writeNumber(outcome.count)}`
    case 'violated': {
      const steps = outcome.steps === undefined ? '' : ` in ${writeNumber(outcome.steps)} steps`
      return ['violated ', identDoc(trivia, outcome.property), steps]
    }
  }
}

export function changeDoc({ from, to }: MutantDecl['changes'][number]): Doc {
  return `change \`${from}\` to \`${to}\``
}

export function scenarioDoc(trivia: Trivia, { title, model, configs, acts, span }: ScenarioDecl): Doc {
  const name = identDoc(trivia, model)
  const given = configsDoc(trivia, configs, ' with ')
  return [`scenario ${writeText(title)} on `, name, given, actsDoc(trivia, acts, span.end)]
}

function actsDoc(trivia: Trivia, acts: readonly Act[], end: number): Doc {
  const inner = stack(trivia, acts, { print: act => actDoc(trivia, act), end })
  const empty = acts.length === 0 && Array.isArray(inner) && inner.every(one => one === '')
  return empty ? ' {}' : [' {', indent(inner), newline, '}']
}

function actDoc(trivia: Trivia, act: Act): Doc {
  switch (act.kind) {
    case 'settle':
      return act.duration ? ['settle for ', exprDoc(trivia, act.duration)] : 'settle'
    case 'heal':
      return 'heal'
    case 'split':
      return `split ${act.groups.map(nodes => `{ ${nodes.map(writeNumber).join(', ')} }`).join(', ')}`
    case 'cut':
    case 'mend':
      return `${act.kind} ${writeNumber(act.from)} to ${writeNumber(act.to)}`
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return `${act.kind} ${writeNumber(act.node)}`
    case 'deliver':
    case 'lose': {
      const from = act.from === undefined ? '' : ` from ${writeNumber(act.from)}`
      return [`${act.kind} `, identDoc(trivia, act.message), `${from} to ${writeNumber(act.to)}`]
    }
    case 'forge':
      return ['forge ', exprDoc(trivia, act.message), ` from ${writeNumber(act.from)} to ${writeNumber(act.to)}`]
    case 'fire':
      return ['fire ', timerDoc(trivia, act.timer), ` at ${writeNumber(act.at)}`]
    case 'run': {
      const signal = identDoc(trivia, act.signal)
      return [
        'run ',
        signal,
        act.args.length > 0 ? argsDoc(trivia, act.args, act.args.at(-1)?.span.end ?? 0) : '',
        ` at ${writeNumber(act.at)}`,
      ]
    }
    case 'expectThat':
      return ['expect ', exprDoc(trivia, act.condition)]
  }
}
