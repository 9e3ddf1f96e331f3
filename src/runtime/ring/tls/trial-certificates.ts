import { execFileSync } from 'node:child_process'
import { generateKeyPairSync } from 'node:crypto'
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { isIP } from 'node:net'
import path from 'node:path'

interface Subject {
  /** The name of the subject's folder. */
  readonly name: string
  /** IP addresses or host names. */
  readonly addresses: readonly string[]
  /** Milliseconds since 1970. */
  readonly from: number
  readonly until: number
}

/** Before OpenSSL 3.4 only `openssl ca` can backdate a certificate, and it needs all of this. */
const configuration = `[req]
distinguished_name = names
[names]
commonName = supplied
[ca]
default_ca = trial
[trial]
database = index
new_certs_dir = .
rand_serial = yes
serial = serial
default_md = sha256
policy = names
[extensions]
`

/** Creates `folder`, and in it one for each subject with `ca.pem`, `cert.pem` and `key.pem`. The key of the CA is not kept. */
export function makeTrialCertificates(folder: string, subjects: readonly Subject[]): void {
  const invalid = subjects.flatMap(one => [one.name, ...one.addresses]).find(name => !/^[\w:][\w.:-]*$/.test(name))
  if (invalid !== undefined) throw new Error(`${JSON.stringify(invalid)} is neither an IP address nor a host name`)
  mkdirSync(folder, { mode: 0o700 })
  const cwd = mkdtempSync(path.join(folder, '.ca-'))
  try {
    writeFileSync(path.join(cwd, 'index'), '')
    const [from, until] = [Math.min(...subjects.map(one => one.from)), Math.max(...subjects.map(one => one.until))]
    issue(cwd, 'ca', { from, until }, ['basicConstraints = critical, CA:true', 'keyUsage = critical, keyCertSign'])
    for (const [i, subject] of subjects.entries()) {
      const names = subject.addresses.map(one => `${isIP(one) ? 'IP' : 'DNS'}:${one}`)
      const id = `member-${i + 1}`
      issue(cwd, id, subject, [`subjectAltName = ${names.join(', ')}`, 'extendedKeyUsage = serverAuth, clientAuth'])
      mkdirSync(path.join(folder, subject.name), { mode: 0o700 })
      for (const [to, made] of Object.entries({ 'ca.pem': 'ca.pem', 'cert.pem': `${id}.pem`, 'key.pem': `${id}.key` }))
        copyFileSync(path.join(cwd, made), path.join(folder, subject.name, to))
    }
    rmSync(cwd, { recursive: true })
  } catch (error) {
    rmSync(folder, { recursive: true })
    throw (error as NodeJS.ErrnoException).path === 'openssl' ? new Error('openssl is not in PATH') : error
  }
}

function issue(cwd: string, id: string, valid: Pick<Subject, 'from' | 'until'>, extensions: readonly string[]): void {
  const openssl = (args: string): unknown =>
    execFileSync('openssl', `${args} -config openssl.cnf`.split(' '), { cwd, stdio: 'pipe' })
  const time = (ms: number): string => new Date(ms).toISOString().replace(/[-:T]|\.\d+/g, '')
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  writeFileSync(path.join(cwd, `${id}.key`), privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 })
  writeFileSync(path.join(cwd, 'openssl.cnf'), `${configuration}${extensions.join('\n')}\n`)
  openssl(`req -new -key ${id}.key -subj /CN=muster-trial-${id} -out request`)
  const signer = `${id === 'ca' ? '-selfsign' : '-cert ca.pem'} -keyfile ca.key`
  const dates = `-startdate ${time(valid.from)} -enddate ${time(valid.until)}`
  openssl(`ca -batch -notext ${signer} ${dates} -extensions extensions -in request -out ${id}.pem`)
}
