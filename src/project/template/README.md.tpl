# {{name}}

A lock service, written with Muster. The protocol is `spec/lock.mu`, the application on top of it `src/app.ts`.

| command | what it does |
|---|---|
| `npm install` | installs Muster from `vendor/`, and TypeScript |
| `npm test` | checks the models, plays the scenarios, tries the mutants, rechecks `traces/`, and simulates the application; `reports/` gets a JUnit file and the counterexamples |
| `npm start` | runs the three nodes on this machine until Ctrl-C; `npm start -- 2` runs node 2 alone |
| `npx muster conform .muster/*.jsonl` | checks the traces of these nodes against the spec |
| `npm run record` | records `traces/lock.jsonl` again, after the protocol has changed |

The lock tolerates no faults yet. The model `LockKilled` adds `kills <= 1`, which covers a crash at any point, and
`npx muster check LockKilled` shows how two clients come to hold the lock.

Nodes on other machines need a copy of the key `.muster/authkey`, which git ignores.

Commit `gen/`, `vendor/` and `package-lock.json` with the rest: CI needs them.

The manual is in the package: [tutorial](node_modules/muster-ha/src/docs/tutorial.md),
[projects](node_modules/muster-ha/src/docs/projects.md), [language](node_modules/muster-ha/src/docs/language.md),
[editors](node_modules/muster-ha/src/docs/projects.md#editors).
