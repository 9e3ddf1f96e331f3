import { availableParallelism } from 'node:os'
import { clusterAccount } from '../../../os/accounts.ts'
import { realClock } from '../../host/clock.ts'
import { siteVariables } from './environment.ts'
import { openInFlight } from './in-flight.ts'
import { findIn } from './paths.ts'
import { writePidFile } from './pid-file.ts'
import { type AgentSystem, spawnProgram } from './program.ts'
import { runningSbd, sbdSettings } from './sbd.ts'
import { writeTools } from './tool-folder.ts'
import { installedTools } from './tools.ts'

/** Runs agents as processes of this machine. */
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
  siteVariables,
  runningSbd,
  sbdSettings,
  alertAccount: () => (process.geteuid?.() === 0 ? clusterAccount() : undefined),
  unitFolder: '/run/systemd/system',
}
