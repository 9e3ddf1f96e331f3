import { setExitCode, Verb } from './verb.ts'

export const certificates: Verb = new Verb(
  'certificates <booth.conf> <folder>',
  'make trial TLS certificates for the members of a booth.conf',
  'muster certificates booth.conf tls',
).action(async (file, folder) => setExitCode((await import('../certificates.ts')).run(file, folder)))
