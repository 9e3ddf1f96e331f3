#!/usr/bin/env node

// Without a listener, Node.js opens its debugger at this signal, for every local user.
if (process.listenerCount('SIGUSR1') === 0) process.on('SIGUSR1', () => undefined)

// Starting up is most of the time of these verbs, so the build bundles them (`bundle/build.ts`).
const quickVerbs = [
  'check',
  'status',
  'quorum',
  'resource',
  'property',
  'maintenance',
  'fence',
  'cib',
  'constraint',
  'agent',
]

if (quickVerbs.includes(process.argv[2] ?? '')) await (await import('./quick-verbs.ts')).run(process.argv)
else await (await import('./all-verbs.ts')).run(process.argv)
