import { existsSync } from 'node:fs'
import path from 'node:path'
import type { LibraryHandle } from 'koffi'
import type { Launch } from './launcher.ts'

/** Tests whether a non-blocking operation is complete. It must be polled until then, and keeps the buffers alive. */
export type Request = () => boolean

/** A buffer with a range of words for or from each rank. */
export interface RankBuffer {
  readonly words: Int32Array
  readonly counts: Int32Array
  readonly starts: Int32Array
}

/** The required MPI calls, on MPI_COMM_WORLD. Communication is non-blocking because MPI spins while it waits. Errors end the job. */
export interface Mpi {
  readonly rank: number
  readonly size: number
  readonly allGather: (own: Float64Array, all: Float64Array) => Request
  /** Exchanges one word with each rank. */
  readonly allToAll: (out: Int32Array, into: Int32Array) => Request
  readonly allToAllV: (out: RankBuffer, into: RankBuffer) => Request
  readonly send: (to: number, bytes: Uint8Array) => Request
  /** Starts to receive a message, if one has arrived. */
  readonly receive: () => { readonly from: number; readonly bytes: Uint8Array; readonly done: Request } | undefined
  readonly finalize: () => void
}

/** The constants that differ between the two ABIs. Handles are addresses in Open MPI, and integers in MPICH and its relatives. */
interface Abi {
  readonly handle: string
  readonly world: unknown
  readonly byte: unknown
  readonly int: unknown
  readonly anySource: number
  /** The word offset of MPI_SOURCE in a status. */
  readonly source: number
}

const mpichAbi: Abi = { handle: 'int', world: 0x44000000, byte: 0x4c00010d, int: 0x4c000405, anySource: -2, source: 2 }
/** MPI_THREAD_FUNNELED: Node has other threads, but they make no MPI calls. */
const threadFunneled = 1
const tag = 0

/** Loads and initialises MPI, or returns an error message. */
export async function openMpi({ libraries, packages, size }: Launch): Promise<Mpi | string> {
  const koffi = await import('koffi').then(
    found => found.default,
    () => undefined,
  )
  if (!koffi) return 'MPI needs the npm package koffi, an optional dependency: npm install koffi'
  // A waiting rank already sleeps. Yielding the processor in every test as well would cost a time slice each.
  process.env.OMPI_MCA_mpi_yield_when_idle ??= '0'
  // UCX grows and shrinks the C heap to test its memory hooks. If V8's code lies directly behind it, a page in use is lost.
  process.env.UCX_MEM_EVENTS ??= 'no'
  const errors: string[] = []
  for (const name of libraries.flatMap(candidatePaths)) {
    let library: LibraryHandle
    try {
      // The symbols must be global, because Open MPI's plugins look them up.
      library = koffi.load(name, { global: true, lazy: true })
      library.symbol('MPI_Ialltoallv')
    } catch (error) {
      errors.push((error as Error).message)
      continue
    }
    const mpi = initialized(library, abiOf(library))
    if (size === undefined || mpi.size === size) return mpi
    mpi.finalize()
    return `${name} sees ${mpi.size} of ${size} ranks: it is not this launcher's library. Set MUSTER_MPI_LIBRARY`
  }
  return `cannot load the MPI library ${libraries[0]}: install its package (${packages}), or name the file in MUSTER_MPI_LIBRARY\n  ${errors[0]}`
}

/** Prefers the library in `../lib` relative to `mpiexec`, as in a private installation, to the one that the system finds. */
function candidatePaths(name: string): string[] {
  const bin = process.env.PATH?.split(path.delimiter).find(one => existsSync(path.join(one, 'mpiexec')))
  const beside = bin !== undefined && path.basename(name) === name && path.join(bin, '..', 'lib', name)
  return beside && existsSync(beside) ? [beside, name] : [name]
}

function abiOf(library: LibraryHandle): Abi {
  try {
    const [world, byte, int] = ['comm_world', 'byte', 'int'].map(name => library.symbol(`ompi_mpi_${name}`))
    return { handle: 'void *', world, byte, int, anySource: -1, source: 0 }
  } catch {
    return mpichAbi
  }
}

function initialized(library: LibraryHandle, { handle, world, byte, int, anySource, source }: Abi): Mpi {
  const at = 'void *'
  const call = (name: string, ...parameters: string[]) => library.func(`MPI_${name}`, 'int', parameters)
  const [result, status] = [new Int32Array(1), new Int32Array(16)]
  const answer = (_code: unknown) => result[0] as number
  const test = call('Test', at, at, at)
  const operation = (name: string, ...parameters: string[]) => {
    const begin = call(name, ...parameters, handle, at)
    return (...args: unknown[]): Request => {
      const pending = { request: new BigInt64Array(1), args }
      begin(...args, world, pending.request)
      return () => answer(test(pending.request, result, status)) !== 0
    }
  }
  const gather = operation('Iallgather', at, 'int', handle, at, 'int', handle)
  const toAll = operation('Ialltoall', at, 'int', handle, at, 'int', handle)
  const toAllV = operation('Ialltoallv', at, at, at, handle, at, at, at, handle)
  const send = operation('Isend', at, 'int', handle, 'int', 'int')
  const receive = operation('Irecv', at, 'int', handle, 'int', 'int')
  const probe = call('Iprobe', 'int', 'int', handle, at, at)
  const count = call('Get_count', at, handle, at)
  call('Init_thread', at, at, 'int', at)(null, null, threadFunneled, result)
  return {
    rank: answer(call('Comm_rank', handle, at)(world, result)),
    size: answer(call('Comm_size', handle, at)(world, result)),
    allGather: (own, all) => gather(own, own.byteLength, byte, all, own.byteLength, byte),
    allToAll: (out, into) => toAll(out, 1, int, into, 1, int),
    allToAllV: (out, into) => toAllV(out.words, out.counts, out.starts, int, into.words, into.counts, into.starts, int),
    send: (to, bytes) => send(bytes, bytes.length, byte, to, tag),
    receive: () => {
      if (answer(probe(anySource, tag, world, result, status)) === 0) return undefined
      const from = status[source] as number
      const bytes = new Uint8Array(answer(count(status, byte, result)))
      return { from, bytes, done: receive(bytes, bytes.length, byte, from, tag) }
    },
    finalize: call('Finalize'),
  }
}
