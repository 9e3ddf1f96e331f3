#!/usr/bin/env node

// Starting up is most of the time of a small check, so the build bundles that verb (`bundle/build.ts`).
if (process.argv[2] === 'check') await (await import('./only-check.ts')).run(process.argv)
else await (await import('./all-verbs.ts')).run(process.argv)
