import type { Named } from '../../core/machine.ts'
import type { System } from '../../runtime/daemon/system.ts'
import type { Codec } from '../../runtime/ring/codec.ts'
import { type Channel, channels, type OpenLinks } from '../../runtime/ring/tls/links.ts'

type Frame = Named & { readonly bytes: Uint8Array }

const frameOf = (bytes: Uint8Array): Frame => ({ kind: 'Frame', bytes }) as Frame

const codec: Codec = {
  encode: message => ({ bytes: (message as Frame).bytes }),
  decode: bytes => ({ message: frameOf(bytes), from: undefined }),
}

/** Replaces TLS with datagrams of any size and with an authentic source. They can fail in more ways than connections can. */
export function linksOver(openUdp: System['openUdp']): OpenLinks {
  return async ({ self, port, addresses, receive }) => {
    const udp = await openUdp({
      ...{ self, port, addresses, codec, blockUnlisted: true },
      deliver: (from, message) => {
        const { bytes } = message as Frame
        receive(from, channels[bytes[0] as number] as Channel, bytes.subarray(1))
      },
    })
    return {
      send: (to, channel, bytes) => udp.send(to, frameOf(Buffer.concat([Buffer.of(channels.indexOf(channel)), bytes]))),
      connected: () => true,
      reload: () => undefined,
      close: udp.close,
    }
  }
}
