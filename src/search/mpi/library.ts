import { existsSync } from 'node:fs'
import path from 'node:path'
import type { LibraryHandle } from 'koffi'
import type { Launch } from './launcher.ts'

/** Says whether an operation is complete. Until then it has to be asked again, and holds on to the buffers. */
export type Request = () => boolean

/** Words for or from each rank, in one buffer. */
export interface RankBuffer {
  readonly words: Int32Array
  readonly counts: Int32Array
  readonly starts: Int32Array
}

/** The calls of MPI that are needed, on MPI_COMM_WORLD. None blocks, since MPI spins while it waits. Errors end the job. */
export interface Mpi {
  readonly rank: number
  readonly size: number
  readonly allGather: (own: Float64Array, all: Float64Array) => Request
  /** One word for each rank. */
  readonly allToAll: (out: Int32Array, into: Int32Array) => Request
  readonly allToAllV: (out: RankBuffer, into: RankBuffer) => Request
  readonly send: (to: number, bytes: Uint8Array) => Request
  /** Begins to receive a message, if one has come. */
  readonly receive: () => { readonly from: number; readonly bytes: Uint8Array; readonly done: Request } | undefined
  readonly finalize: () => void
}

/** What differs between the two binary interfaces: handles are addresses in Open MPI, integers in MPICH and its relatives. */
interface Abi {
  readonly handle: string
  readonly world: unknown
  readonly byte: unknown
  readonly int: unknown
  readonly anySource: number
  /** The place of MPI_SOURCE among the words of a status. */
  readonly source: number
}

const mpichAbi: Abi = { handle: 'int', world: 0x44000000, byte: 0x4c00010d, int: 0x4c000405, anySource: -2, source: 2 }
/** Node has other threads, which make no calls. */
const threadFunneled = 1
const tag = 0

/** Loads and initializes MPI; or says what is missing. */
export async function openMpi({ libraries, packages, size }: Launch): Promise<Mpi | string> {
  const koffi = await import('koffi').then(
    found => found.default,
    () => undefined,
  )
  if (!koffi) return 'MPI needs the npm package koffi, an optional dependency: npm install koffi'
  // A waiting rank sleeps; to yield the processor in every test besides costs a time slice each.
  process.env.OMPI_MCA_mpi_yield_when_idle ??= '0'
  // To test its memory hooks UCX grows and shrinks the C heap. Where V8's code lies right behind it, that cuts off a page in use.
  process.env.UCX_MEM_EVENTS ??= 'no'
  const errors: string[] = []
  for (const name of libraries.flatMap(candidatePaths)) {
    let library: LibraryHandle
    try {
      // Global, since the plugins of Open MPI look for its symbols.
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

/** An installation of its own has the library beside the folder of `mpiexec`; else the system finds it. */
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
