import { expect, test } from 'vitest'
import { usually } from '../../testing/random.ts'
import { systemErrorIn, systemErrors } from './system-errors.ts'

/** One composed message for each row, in the order of the table. */
const samples: readonly string[] = [
  'Not running (inactive)',
  'Not installed (shop: No such file or directory)',
  'Invalid parameter: Key was rejected by service',
  'Error occurred: Unable to invoke systemd DBus method',
  'shop.service: Main process exited, code=dumped, status=11/SEGV',
  'shop.service: Main process exited, code=killed, status=9/KILL',
  'copy to birch: Host key verification failed.',
  'Load key "/root/.ssh/id_rsa": error in libcrypto',
  'root@birch: Permission denied (publickey,password).',
  'route update: Unable to locate credentials',
  'call rejected (ExpiredToken)',
  'HTTP 403 (UnauthorizedOperation) for ReplaceRoute',
  "check: Access denied for user 'watch'@'birch'",
  'the container name "shop" is already in use by 12ab',
  'shop:7: manifest unknown',
  'birch-bmc: Name or service not known',
  'certificate verify failed: certificate has expired',
  'login: [SSL: CERTIFICATE_VERIFY_FAILED]',
  'login: [SSL: WRONG_VERSION_NUMBER]',
  'session: 401 Client Error',
  'token: HTTP Error 403',
  'the URL returned error: 404',
  'events: 410 Gone',
  'list: status code: 429',
  'power: HTTP/1.1 503',
  "failed to connect socket to '/run/libvirt/libvirt-sock': No such file or directory",
  'connection on socket "/run/postgresql/.s.PGSQL.5432" failed: No such file or directory',
  'dial birch:5432: connection refused',
  'birch port 22: No route to host',
  'send: Network is unreachable',
  'birch port 443: Connection timed out',
  'libshop.so.2: cannot open shared object file: No such file or directory',
  "Traceback (most recent call last): No module named 'shop'",
  '/opt/shop: /bin/sh^M: bad interpreter: No such file or directory',
  '/opt/shop: 12: shopctl: not found',
  '/opt/shop: 3: Syntax error: "(" unexpected',
  '/opt/shop: line 9: [: -eq: unary operator expected',
  'Unit shop.service not found.',
  'Unit shop.service is masked.',
  'avc:  denied  { read } for comm="shop"',
  '/srv/shop/state: Read-only file system',
  'write: No space left on device',
  'fork: Cannot allocate memory',
  'accept: Too many open files',
  'bind: Address already in use',
  'bind: Cannot assign requested address',
  '/dev/sdq: Device or resource busy',
  '/srv/shop: Stale file handle',
  'lock file "shop.pid" already exists',
  'mount: /dev/drbd0: Wrong medium type',
  'mount: Structure needs cleaning',
  '/dev/sdq: Input/output error',
  'join: CS_ERR_TRY_AGAIN',
  'dispatch: CS_ERR_LIBRARY',
  'connect: CS_ERR_ACCESS',
  'get key: CS_ERR_NOT_EXIST',
  'set key: CS_ERR_INVALID_PARAM',
  '/srv/shop: Permission denied',
  '/srv/shop: No such file or directory',
  'Traceback (most recent call last):',
]

test('each row is reached, and the specific rows come before the general ones', () => {
  expect(samples.map(systemErrorIn)).toEqual(systemErrors.map(([, text, advice]) => ({ text, advice })))
})

test.each([
  '',
  'process 404 exited',
  'timed out after 500 ms',
  'exit status 503',
  'HTTP 4031',
  'httpd 404 failed',
  'resource shop: not found',
])('"%s" has no such error', message => {
  expect(systemErrorIn(message)).toBeUndefined()
})

test('long input does not hang the patterns', () => {
  const pieces = [
    'a',
    ' ',
    '5',
    ': 1',
    'HTTP ',
    'Unit ',
    'container name ',
    'syntax error: ',
    'pid file ',
    "Required '",
  ]
  // At the nightly size, quadratic backtracking would exceed the limit for a test that hangs.
  for (const piece of pieces) expect(systemErrorIn(piece.repeat(usually(200_000) / piece.length))).toBeUndefined()
})
