import { expect, test } from 'vitest'
import { lacksManager, launchOf } from './launcher.ts'

const batch = { SLURM_JOB_ID: '7', SLURM_NTASKS: '8', SLURM_PROCID: '0' }
const step = { ...batch, SLURM_STEP_NUM_TASKS: '8' }
const openMpi = { OMPI_COMM_WORLD_RANK: '2', OMPI_COMM_WORLD_SIZE: '4', PMIX_RANK: '2' }

test.each([
  ['Open MPI', openMpi, 4, 'libmpi.so.40'],
  ['Open MPI in an allocation', { ...step, ...openMpi }, 4, 'libmpi.so.40'],
  ['MPICH', { PMI_RANK: '2', PMI_SIZE: '3' }, 3, 'libmpi.so.12'],
  ['srun with PMIx', { ...step, PMIX_RANK: '2' }, 8, 'libmpi.so.40'],
  ['a library by name', { ...openMpi, MUSTER_MPI_LIBRARY: '/opt/libmpi.so' }, 4, '/opt/libmpi.so'],
])('a rank: %s', (_, env, size, library) => {
  const launch = launchOf(env, () => false)
  expect([launch?.rank, launch?.size, launch?.libraries[0]]).toEqual([2, size, library])
})

test.each([
  ['no launcher', {}],
  ['a batch script', batch],
  ['srun without a process manager', step],
  ['the shell of srun --pty', { ...step, PMIX_RANK: '0', SLURM_PTY_PORT: '4000' }],
  ['the only one', { PMI_RANK: '0', PMI_SIZE: '1' }],
  ['a child of a rank', { ...openMpi, MUSTER_MPI: 'off' }],
  ['variables without numbers', { PMI_RANK: '', PMI_SIZE: 'x' }],
])('no rank: %s', (_, env) => {
  expect(launchOf(env, () => false)).toBeUndefined()
  expect(lacksManager(env)).toBe(env === step)
})

test('a child of another MPI program is no rank', () => {
  expect(launchOf(openMpi, variable => variable === 'OMPI_COMM_WORLD_RANK=2')).toBeUndefined()
})
