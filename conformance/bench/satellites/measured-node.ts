import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/** A replacement for the CLI's main file: it runs `muster`, and on SIGUSR2 collects garbage and logs the memory in use. */
export const measuredNode = import.meta.filename

if (process.argv[1] === measuredNode) {
  process.on('SIGUSR2', () => {
    setFlagsFromString('--expose-gc')
    const collect: () => void = runInNewContext('gc')
    collect()
    collect()
    const { heapUsed, external, rss } = process.memoryUsage()
    const young = getHeapSpaceStatistics().find(one => one.space_name === 'new_space')?.physical_space_size
    process.stderr.write(`memory ${heapUsed + external} ${rss} ${young}\n`)
  })
  await import(new URL('../../../src/cli/main.js', import.meta.url).href)
}
