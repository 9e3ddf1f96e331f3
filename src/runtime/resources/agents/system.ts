import { availableParallelism } from 'node:os'
import { realClock } from '../../host/clock.ts'
import { openInFlight } from './in-flight.ts'
import { writePidFile } from './pid-file.ts'
import { findIn } from './places.ts'
import { type AgentSystem, spawnProgram } from './program.ts'
import { writeTools } from './tool-folder.ts'
import { installedTools } from './tools.ts'

/** Agents as processes of this machine. */
export const realAgents: AgentSystem = {
  clock: realClock,
  random: () => Math.random(),
  cores: availableParallelism(),
  writePidFile,
  find: findIn,
  spawn: spawnProgram,
  openInFlight,
  installedTools,
  writeTools,
  unitFolder: '/run/systemd/system',
}
