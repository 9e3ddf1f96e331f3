import { statSync } from 'node:fs'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { MIN_KEY } from '../../formats/knet/crypto.ts'
import { readKeyFile } from '../../os/trust.ts'
import type { TransportConfig } from '../../runtime/control/reload.ts'
import { familyOf, type KnetSettings, type Log, resolveKnet, usableKnet } from '../../runtime/ring/knet/settings.ts'

/** Resolves the transport and its keys. Their precedence is `--authkey`, `keyfile`, `key`, and the default key file. */
export async function wireOf(
  conf: CorosyncConf,
  authkey: readonly string[] | undefined,
  log: Log,
  reload?: { readonly optional: (link: number) => boolean; readonly current: KnetSettings | undefined },
): Promise<TransportConfig> {
  const { encrypted, keyfile } = conf.totem
  const knet = usableKnet(conf)
  const written = encrypted && !authkey ? knet?.key : undefined
  const key = written !== undefined && Buffer.byteLength(written) + 1 >= MIN_KEY ? written : undefined
  if (key !== written)
    log('key', `${conf.file}: totem.key is shorter than ${MIN_KEY} bytes; ${keyfile} is read instead`, 'warning')
  // A corosync.conf that contains the key must pass the permission checks of a key file.
  if (key !== undefined) readKeyFile(conf.file)
  const files = authkey ?? (key === undefined ? [keyfile] : [])
  const missing = encrypted ? files.find(file => !statSync(file, { throwIfNoEntry: false })) : undefined
  if (missing !== undefined)
    throw new Error(
      `the ring's key ${missing} does not exist: copy it from another node, or name its file with totem.keyfile or --authkey`,
    )
  /** A link that is in use keeps the family of its socket. */
  function familiesOf(link: number): CorosyncConf['families'] {
    const [address] = reload?.current?.links.find(one => one.link === link)?.addresses.values() ?? []
    return address === undefined ? conf.families : [familyOf(address)]
  }
  return {
    keyfiles: encrypted ? files : undefined,
    knet: knet && (await resolveKnet({ ...knet, key }, familiesOf, log, reload?.optional)),
  }
}
