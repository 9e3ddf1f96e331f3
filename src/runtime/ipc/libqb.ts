/** A C pointer. */
export type Pointer = number | bigint
type Native = (...given: unknown[]) => number

/** The part of koffi that is used here. Importing its own types would make the optional package a build dependency. */
interface Koffi {
  readonly load: (path: string | null) => { readonly func: (prototype: string) => Native }
  readonly proto: (result: string, parameters: readonly string[]) => unknown
  readonly pointer: (type: unknown) => unknown
  readonly register: (body: (...given: never[]) => number, type: unknown) => bigint
  readonly call: (callee: unknown, type: unknown, ...given: unknown[]) => number
  readonly node: { readonly poll: (fd: number, wanted: Readiness, ready: Ready) => Poll }
}

export interface Readiness {
  readonly readable: boolean
  readonly writable: boolean
  readonly disconnect: boolean
}
type Ready = (status: number, events: Readiness) => void
/** Polling ends when this handle is garbage-collected. */
export interface Poll {
  readonly start: (wanted: Readiness, ready: Ready) => void
  readonly close: () => void
}

const prototypes = {
  create: 'uintptr_t qb_ipcs_create(const char *, int, int, void *)',
  setPollHandlers: 'void qb_ipcs_poll_handlers_set(uintptr_t, void *)',
  enforceBufferSize: 'void qb_ipcs_enforce_buffer_size(uintptr_t, uint32_t)',
  run: 'int qb_ipcs_run(uintptr_t)',
  destroy: 'void qb_ipcs_destroy(uintptr_t)',
  rateLimit: 'void qb_ipcs_request_rate_limit(uintptr_t, int)',
  respond: 'long qb_ipcs_response_send(uintptr_t, void *, size_t)',
  event: 'long qb_ipcs_event_send(uintptr_t, void *, size_t)',
  disconnect: 'void qb_ipcs_disconnect(uintptr_t)',
  stats: 'int qb_ipcs_connection_stats_get(uintptr_t, void *, int)',
  bufferSize: 'int qb_ipcs_connection_get_buffer_size(uintptr_t)',
  // These are functions of libc, which libqb links.
  copy: 'void memcpy(void *, uintptr_t, size_t)',
  ioctl: 'int ioctl(int, unsigned long, void *)',
  shutdown: 'int shutdown(int, int)',
} as const

/** The server half of libqb (qbipcs.h), without its event loop. */
export interface Libqb extends Readonly<Record<keyof typeof prototypes, Native>> {
  /** Registers `body` as a C callback and returns its address. It is never released. */
  readonly callback: (parameters: readonly string[], body: (...given: never[]) => number | undefined) => bigint
  /** Calls a `qb_ipcs_dispatch_fn_t`. */
  readonly dispatch: (callee: unknown, fd: number, events: number, data: Pointer) => number
  readonly poll: Koffi['node']['poll']
}

/** Rejects with an error that names the missing dependency and how to install it. */
export async function loadLibqb(): Promise<Libqb> {
  if (process.platform !== 'linux' || !['x64', 'arm64'].includes(process.arch))
    throw new Error(`--corosync-ipc requires Linux on x64 or arm64; this is ${process.platform} on ${process.arch}`)
  const koffi: Koffi = await import('koffi' as string).then(
    module => module.default,
    () => {
      throw new Error(
        '--corosync-ipc requires the optional package koffi: run `npm install --include=optional` for Muster',
      )
    },
  )
  const library = open(koffi)
  mapLargeBlocks(library)
  const functions = Object.entries(prototypes).map(([name, prototype]) => [name, library.func(prototype)])
  const dispatcher = koffi.proto('int', ['int', 'int', 'uintptr_t'])
  return {
    ...(Object.fromEntries(functions) as Record<keyof typeof prototypes, Native>),
    callback: (parameters, body) =>
      koffi.register((...given) => body(...given) ?? 0, koffi.pointer(koffi.proto('int', parameters))),
    dispatch: (callee, fd, events, data) => koffi.call(callee, dispatcher, fd, events, data),
    poll: koffi.node.poll,
  }
}

/**
 * libqb allocates 1 MiB for each connection, and never uses it with shared memory. Once such a block has been freed, glibc takes the
 * next from its heap and clears it, which makes it resident. A fixed threshold keeps it mapped, and untouched.
 */
function mapLargeBlocks(library: ReturnType<Koffi['load']>): void {
  const [M_TRIM_THRESHOLD, M_MMAP_THRESHOLD] = [-1, -3]
  try {
    const mallopt = library.func('int mallopt(int, int)')
    mallopt(M_MMAP_THRESHOLD, 2 ** 20)
    mallopt(M_TRIM_THRESHOLD, 4 * 2 ** 20)
  } catch {
    // Other C libraries lack mallopt, and map large blocks anyway.
  }
}

function open(koffi: Koffi): ReturnType<Koffi['load']> {
  try {
    return koffi.load('libqb.so.100')
  } catch (error) {
    const cause = (error as Error).message
    throw new Error(`--corosync-ipc requires libqb 2 (Debian: libqb100, Fedora: libqb): ${cause}`, { cause: error })
  }
}
