{
  "name": "{{name}}",
  "version": "0.1.0",
  "private": true,
  "type": "module",
  "engines": {
    "node": ">=26"
  },
  "scripts": {
    "gen": "muster gen",
    "build": "muster gen && tsc",
    "test": "muster test --report junit=reports/junit.xml --report html=reports/counterexample.html && npm run build && node --test dist/test/*.js",
    "start": "npm run build && node dist/src/node.js",
    "record": "muster simulate nodes Lock --seed 1 --runs 1 --trace traces/lock.jsonl"
  },
  "dependencies": {
    "muster-ha": "file:{{tarball}}"
  },
  "devDependencies": {
    "@types/node": "{{@types/node}}",
    "typescript": "{{typescript}}"
  }
}
