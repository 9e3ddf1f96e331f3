import { readFileSync } from 'node:fs'

type Environment = Readonly<Record<string, string | undefined>>

/** The description of an MPI job that the launcher passes to a process in its environment. */
export interface Launch {
  readonly rank: number
  /** Not every launcher provides the size. */
  readonly size: number | undefined
  /** The MPI libraries that work with this launcher, the likeliest first, and the packages that contain them. */
  readonly libraries: readonly string[]
  readonly packages: string
  /** Seconds from the launcher's SIGTERM to its SIGKILL. */
  readonly grace: number
  /** The grace period does not apply: `npx` exits on SIGTERM, and Open MPI then kills the remaining processes. */
  readonly abrupt: boolean
}

const openMpi = {
  libraries: ['libmpi.so.40', 'libmpi.40.dylib'],
  packages: 'openmpi-bin on Debian and Ubuntu, openmpi elsewhere',
}
const mpich = { libraries: ['libmpi.so.12', 'libmpich.so.12', 'libmpi.12.dylib'], packages: 'mpich' }

/** Only a process manager's variables identify a rank. Slurm's own variables are also set in a batch script. */
const launchers = [
  { rank: 'OMPI_COMM_WORLD_RANK', size: 'OMPI_COMM_WORLD_SIZE', kinds: [openMpi] },
  { rank: 'PMIX_RANK', size: 'SLURM_STEP_NUM_TASKS', kinds: [openMpi, mpich] },
  { rank: 'PMI_RANK', size: 'PMI_SIZE', kinds: [mpich, openMpi] },
] as const

/** The default of Slurm's KillWait. */
const slurmGrace = 30

/** `undefined` unless this process is one of several ranks. */
export function launchOf(env: Environment, isTaken: (variable: string) => boolean = parentHasMpi): Launch | undefined {
  const launcher = launchers.find(one => numberOf(env[one.rank]) !== undefined)
  // A command that is typed into the shell of `srun --pty` has no peers.
  if (!launcher || env.MUSTER_MPI === 'off' || env.SLURM_PTY_PORT !== undefined) return undefined
  const size = numberOf(env[launcher.size])
  if (size === 1 || isTaken(`${launcher.rank}=${env[launcher.rank]}`)) return undefined
  return {
    rank: Number(env[launcher.rank]),
    size,
    libraries: env.MUSTER_MPI_LIBRARY ? [env.MUSTER_MPI_LIBRARY] : launcher.kinds.flatMap(one => one.libraries),
    packages: launcher.kinds[0].packages,
    abrupt: launcher === launchers[0] && env.npm_command === 'exec',
    grace: launcher === launchers[0] ? (numberOf(env.OMPI_MCA_odls_base_sigkill_timeout) ?? 1) : slurmGrace,
  }
}

/** Whether this is the first of several tasks that `srun` started without a process manager. */
export function lacksManager(env: Environment): boolean {
  const first = Number(env.SLURM_STEP_NUM_TASKS) > 1 && env.SLURM_PROCID === '0'
  const intended = env.MUSTER_MPI === 'off' || env.SLURM_PTY_PORT !== undefined
  return first && !intended && launchers.every(one => env[one.rank] === undefined)
}

function numberOf(text: string | undefined): number | undefined {
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : undefined
}

/**
 * Whether the variable was inherited from an ancestor that is itself the rank, rather than from `npx` or a shell. Such an ancestor has
 * loaded MPI. This can be detected only on Linux.
 */
function parentHasMpi(variable: string): boolean {
  const read = (pid: number, name: string) => readFileSync(`/proc/${pid}/${name}`, 'latin1')
  try {
    for (let pid = process.ppid; read(pid, 'environ').split('\0').includes(variable);) {
      if (/\/libmpi(ch|_\w+)?\.so/.test(read(pid, 'maps'))) return true
      pid = Number(/^PPid:\s*(\d+)/m.exec(read(pid, 'status'))?.[1])
    }
  } catch {
    // A process that cannot be read belongs to the launcher.
  }
  return false
}
