type SystemError = readonly [message: RegExp, text: string, advice: string]

/** Matches an HTTP status only where the words around the number show that it is one. */
function httpStatus(code: string, phrase: string): RegExp {
  const before = String.raw`\bHTTP(?:/[\d.]{1,3})?(?: ?error| status| code)?|returned error|\bstatus[ _]?code`
  return new RegExp(
    String.raw`(?:${before})[:= ]{1,3}${code}\b|\b${code}:? \(?(?:Client Error|Server Error|${phrase})\b`,
    'i',
  )
}

/** The errors of the system and of common tools, which mean the same in any program. The first that matches applies. */
export const systemErrors: readonly SystemError[] = [
  [
    /^[Nn]ot running \(inactive\)$/,
    'systemd has the unit as stopped, and not as failed. Usually something outside the cluster stopped it, or the service exited without an error.',
    'Read the journal of that unit for what stopped it, and stop or restart it only through the cluster.',
  ],
  [
    /^[Nn]ot installed \((?:[\w./-]+: )?No such file or directory\)$/,
    'Usually the file of the resource agent itself is missing on that node.',
    'Install the agent on that node, or ban the resource from it with `resource-discovery=never`.',
  ],
  [
    /Key was rejected by service/,
    'For the connection to a remote node, that means that its /etc/pacemaker/authkey differs from that of the cluster.',
    'Compare /etc/pacemaker/authkey on the remote node and on the nodes of the cluster.',
  ],
  [
    /Unable to invoke systemd DBus method/,
    'systemd refused the request, or could not be reached. Usually the unit is masked, or its file has a mistake.',
    'See `systemctl status` of that unit on that node.',
  ],
  [
    /code=(?:killed|dumped), status=\d+\/(?:SEGV|ABRT|BUS|ILL|FPE)/,
    'That signal means that the process has crashed.',
    "Read the service's last messages, and look for a core dump with `coredumpctl`.",
  ],
  [
    /code=killed, status=9\/KILL/,
    'The process was killed from outside: by the kernel for lack of memory, by systemd after a timeout, or by an operator.',
    'Look for "Out of memory" in the log of the kernel, and for a timeout of the unit just before.',
  ],
  [
    /Host key verification failed|REMOTE HOST IDENTIFICATION HAS CHANGED/,
    "ssh does not know the other host's key or knows a different one, usually because this user never connected under that name, or the host was reinstalled.",
    "Compare the host's key with the known_hosts file of the calling user, under the exact name or address that is used.",
  ],
  [
    /Load key "[^"]{1,200}": (?:error in libcrypto|invalid format|bad permissions)/,
    'ssh cannot use its own private key on the calling host, because that file is damaged or others may read it. The login then fails.',
    'Test the key with `ssh-keygen -y -f FILE`, and restore or replace it.',
  ],
  [
    /Permission denied \((?:publickey|gssapi|password|keyboard-interactive)/,
    'ssh reached the other host, but no login was accepted; a program of the cluster usually has no terminal or ssh-agent to supply a password or passphrase.',
    "Check the user's authorized_keys and the log of sshd on the other host.",
  ],
  [
    /Unable to locate credentials|NoCredentialsError|DefaultCredentialsError|Could not automatically determine credentials|The config profile \([^)]{0,100}\) could not be found/,
    "The cloud's client found no credentials or profile to use; agents usually run as root, without the environment of a login shell.",
    "Check the instance's role or service account, and root's profile on every node.",
  ],
  [
    /\b(?:AuthFailure|InvalidClientTokenId|ExpiredToken|SignatureDoesNotMatch|AADSTS(?:7000215|7000222|700016|90002)|unauthorized_client|invalid_client)\b/,
    "The cloud rejected the credentials themselves, usually because a key or secret has expired or was replaced, the application or tenant is wrong, or the node's clock is wrong.",
    "Check the ids and the key or secret, and the node's time.",
  ],
  [
    /\b(?:UnauthorizedOperation|AuthorizationFailed)\b|\(AccessDenied(?:Exception)?\)|is not authorized to perform|insufficient authentication scopes|Required '[\w.]{1,100}' permission/,
    "The cloud knows the caller's identity, but its roles, policies or scopes do not allow this call.",
    "Find the refused call in the cloud's audit log, and compare the permissions of all nodes.",
  ],
  [
    /Access denied for user '|(?:password|peer|ident) authentication failed for user|no pg_hba\.conf entry|Login failed for user '|\bORA-(?:01017|28000|28001)\b|\b(?:NOAUTH|WRONGPASS) /i,
    'The database is running and answered, but refused this login, so a check that uses it can fail although the database is healthy.',
    "Check the account, its password and the hosts that it may connect from, and read the database's log.",
  ],
  [
    /container name .{1,200} is already in use/,
    'A container of that name already exists on this node, even if it is stopped; usually it is left from a crash or was created by hand.',
    'Look for it with `podman ps -a --external` or `docker ps -a`.',
  ],
  [
    /pull access denied|manifest unknown|manifest for \S{1,300} not found|requested access to the resource is denied/,
    'The registry answered, but has no such image or tag, or does not give it to this login.',
    "Check the image's full name and tag, and root's login to the registry on every node.",
  ],
  [
    /Name or service not known|Temporary failure in name resolution|Could not resolve host|No address associated with hostname|could not translate host name|: no such host\b/i,
    'A host name could not be turned into an address, so no connection to it was tried; the name is wrong, or DNS does not know it or did not answer.',
    'Run `getent hosts NAME` on that node, and check /etc/hosts and /etc/resolv.conf.',
  ],
  [
    /certificate (?:has expired|is not yet valid)/i,
    'A certificate in the chain is outside its period of validity by the clock of the host that checks it, so the certificate or that clock is wrong.',
    'Compare the output of `openssl x509 -noout -dates -in FILE` with `date` on both hosts.',
  ],
  [
    /certificate[ _]verify[ _]failed|self[- ]signed certificate|unable to get local issuer certificate|certificate signed by unknown authority|no alternative certificate subject name|x509: certificate is valid for/i,
    'The other host was reached, but its certificate is not accepted, usually because its issuer is not trusted here or it was issued for another name.',
    "Read the chain with `openssl s_client -connect HOST:PORT`, and compare it with the name used and this node's trust store.",
  ],
  [
    /wrong[ _]version[ _]number|alert[ _]handshake[ _]failure|alert[ _]protocol[ _]version|\bUNSUPPORTED_PROTOCOL\b|dh[ _]key[ _]too[ _]small/i,
    'The two ends could not agree on a TLS connection, usually because one allows only old versions or ciphers, or the port does not speak TLS.',
    "Test the port with `openssl s_client -connect HOST:PORT`, and check this node's crypto policy.",
  ],
  [
    httpStatus('401', 'Unauthorized'),
    'The server was reached, but the request had no credentials that it accepts; usually a password or token is wrong or has expired.',
    'Check the credentials that the program uses, and whether the account is locked.',
  ],
  [
    httpStatus('403', 'Forbidden'),
    "A server or proxy answered and refused the request, usually because the account lacks a permission or this node's address is not allowed.",
    "Check the account's permissions, the server's access rules, and any proxy setting.",
  ],
  [
    httpStatus('404', 'Not Found'),
    'A server answered, but shows nothing under that URL; usually a name or id in it is wrong, or the object was deleted.',
    'Compare the URL and the names in the parameters with what the server has.',
  ],
  [
    httpStatus('410', 'Gone'),
    'The server no longer offers that URL or is withholding it for now; usually an object or a version of the API was removed, or a metadata service is being updated.',
    'Check whether the error lasts, and if so whether a newer version of the program exists.',
  ],
  [
    new RegExp(
      `${httpStatus('429', 'Too Many Requests').source}|RequestLimitExceeded|rateLimitExceeded|ThrottlingException|toomanyrequests`,
      'i',
    ),
    'The API limits the rate of calls, and usually counts those of all nodes and tools of the account together.',
    'Check the intervals of the monitors that call this API, and its other callers.',
  ],
  [
    httpStatus(String.raw`5\d\d`, 'Internal Server Error|Bad Gateway|Service Unavailable|Gateway Time-?out'),
    'The request reached a server or proxy that could not serve it, so the fault is usually on that side and not in the caller.',
    "Read that server's log, or the provider's status page for that time.",
  ],
  [
    /(?:libvirt|virt\w{1,12}d)-sock.{0,8}: (?:No such file|Connection refused)/i,
    "libvirt's daemon was not running on that node, so no guest there could be started, stopped or monitored.",
    'See `systemctl status libvirtd virtqemud`, and order that unit before Pacemaker, so that it starts earlier and stops later.',
  ],
  [
    /\bsock(?:et)?\b.{0,200}No such file or directory|No such file or directory.{0,200}\bsocket\b/i,
    'The socket of a service on that host did not exist, usually because that service was not running, or uses another path.',
    'Check that the service runs there, and compare the path with its configuration.',
  ],
  [
    /Connection refused|\bECONNREFUSED\b/i,
    'The connection was rejected at once, usually because nothing listens at that port or socket, and otherwise because a firewall rejects it.',
    'Check that the service runs, and where it listens with `ss -lnp` on its host.',
  ],
  [
    /No route to host|\bEHOSTUNREACH\b/i,
    'Despite the wording, a route usually exists: the other host is down or does not answer ARP, or a firewall rejects the connection.',
    'Check that the host is up, its firewall, and `ip neigh` on this node.',
  ],
  [
    /Network is unreachable|\bENETUNREACH\b/i,
    'No route leads to that address, usually because an interface of this node is down or has lost its address or gateway.',
    'Run `ip route get ADDRESS` and `ip address` on that node.',
  ],
  [
    /Connection timed out|Operation timed out after \d+ milliseconds|Connect timeout on endpoint|\bETIMEDOUT\b/i,
    'The other end neither answered nor refused in time, usually because it is down or hangs, or a firewall drops the packets.',
    'Check that the other end runs, and the firewalls and routes on the way to it.',
  ],
  [
    /error while loading shared libraries|cannot open shared object file/,
    'A shared library could not be loaded, usually because its package is missing on this node, or only a login shell sets `LD_LIBRARY_PATH`.',
    'Run `ldd` on the program, and compare the packages of the nodes.',
  ],
  [
    /No module named |Can't locate [\w/]{1,200}\.pm in @INC/,
    'The interpreter that runs the script does not find a module, which may still be installed for another version or another user.',
    "Check that the module is installed on every node for the interpreter in the script's first line.",
  ],
  [
    /bad interpreter|\$'\\r': command not found/,
    'The script cannot be run as it is written, usually because it has Windows line endings, or its first line names an interpreter that this node lacks.',
    'Run `file` on the script, and read its first line.',
  ],
  [
    /command not found|: \d{1,6}: [^\s:]{1,200}: not found|executable file not found in|open3: exec of .{1,300} failed: No such file/,
    'The program is not installed there, or not in the `PATH` of the caller, which for a daemon is usually shorter than in a login shell.',
    "Check that the program exists on every node, or in the container's image, and give its full path.",
  ],
  [
    /syntax error near unexpected token|syntax error: (?:unexpected end of file|.{1,40} unexpected)|: Bad substitution/i,
    'The shell could not parse a script, usually because it was edited, needs bash but is run by sh, or was given a value with special characters.',
    "Check the named line and the script's first line, and compare the file between the nodes.",
  ],
  [
    /unary operator expected|integer expression expected|\[: too many arguments|: Illegal number:|: unexpected operator/,
    'A shell script met a value that it did not expect, usually because a parameter is empty or an earlier command printed something else.',
    'Read the named line of the script, and check the parameter or command that gives its value.',
  ],
  [
    /\bUnit \S{1,256} (?:not found|could not be found|not loaded)/,
    'systemd has no unit of that name loaded on this node; usually the name is misspelt, or its package or file is only on other nodes.',
    'Run `systemctl cat UNIT` on every node.',
  ],
  [
    /\bUnit (?:file )?(?:\S{1,256} )?is masked/,
    'A masked unit cannot be started by any caller, including the cluster; a unit that the cluster manages should only be disabled.',
    'Check `systemctl is-enabled UNIT` on every node, and find out why it was masked.',
  ],
  [
    /avc: {1,2}denied|SELinux is preventing|apparmor="DENIED"/,
    'The policy of SELinux or AppArmor does not allow this access, even for root; it is blocked unless the mode is permissive.',
    'Read the denials in the audit or kernel log, and for SELinux check the labels with `ls -Z`.',
  ],
  [
    /Read-only file system/i,
    'The file system takes no writes: it was mounted so, the kernel switched it after errors, or the sandbox of a unit or container protects the path.',
    'Check `findmnt -T PATH`, and the kernel log for I/O errors.',
  ],
  [
    // Oracle reports a lack of shared memory with this error too.
    /(?<!Linux\S{0,10} Error: 28: )No space left on device|Disk quota exceeded/i,
    'Usually a file system has run out of blocks, inodes or quota, which may also be one in memory such as /dev/shm or /run.',
    'Run `df -h` and `df -i` on that node.',
  ],
  [
    /Cannot allocate memory|\bOut of memory\b|\bMemoryError\b/i,
    'Memory ran out, on the whole node or only within a limit of the process or its cgroup.',
    'Check `free -m`, the limits of the service, and the kernel log of that time.',
  ],
  [
    /Too many open files/i,
    'A limit on open files was reached; a daemon that systemd starts takes its limit from `LimitNOFILE`, and not from limits.conf.',
    'Compare the number of entries in /proc/PID/fd with /proc/PID/limits, and read /proc/sys/fs/file-nr.',
  ],
  [
    /Address already in use/i,
    'Another socket has that address, usually of a second instance that was started at boot or survived a stop.',
    'Find its owner with `ss -lnp`, and check that only one of systemd and the cluster starts the service.',
  ],
  [
    /Cannot assign requested address/i,
    'Usually the program tried to use an address that this node does not have at that time, such as a virtual address that is elsewhere or not yet started.',
    'Compare the address with `ip address`, and check that the service is colocated with it and ordered after it.',
  ],
  [
    /Device or resource busy/i,
    'The kernel refused because the object has another user, which need not be a process: a mount, device-mapper, multipath or DRBD can hold a device too.',
    'Look for its users with `fuser -v`, `lsblk` and `findmnt`.',
  ],
  [
    /Stale (?:NFS )?file handle/i,
    'A file or directory that was in use is no longer known to its file system; with NFS it usually was deleted, or the export or its `fsid` changed.',
    'For NFS, check that the export exists and has the same `fsid` on every server.',
  ],
  [
    /\bstale (?:pid|lock) ?file|\b(?:pid|lock) ?file (?:\S{1,300} )?(?:already exists|exists but)|dead but (?:pid file exists|subsys locked)/i,
    'A file still marks the service as running or locked; usually a crash or reset left it behind, unless another instance does run.',
    'Before you remove it, check that no such process runs, on any node if the storage is shared.',
  ],
  [
    /Wrong medium type/,
    'In a cluster this is usually a DRBD device that was opened on a node where it is not Primary. Often the resource is not ordered after the promotion, or is not colocated with the promoted role.',
    'See `drbdadm status` on that node, and run `muster check` on the CIB for its order and colocation.',
  ],
  [
    /Structure needs cleaning/,
    'The filesystem has corrupt metadata.',
    'Make sure that it is mounted on no node, and then check it with `xfs_repair -n` or `fsck -n`.',
  ],
  [
    /Input\/output error/i,
    'An operation failed below the program, usually because a disk, its path or a network file system is lost or damaged.',
    'Read the kernel log of that time, and `multipath -ll` if the disk has several paths.',
  ],
  [
    /\bCS_ERR_TRY_AGAIN\b/,
    'corosync could not take the request at that moment, usually because a membership was forming or its queue was full.',
    "If it lasts, read corosync's log for membership changes and retransmissions.",
  ],
  [
    /\bCS_ERR_(?:LIBRARY|BAD_HANDLE)\b/,
    'The program has no working connection to corosync on its own node, usually because corosync is not running or was restarted.',
    'Check `systemctl status corosync` and `journalctl -b -u corosync`.',
  ],
  [
    /\bCS_ERR_ACCESS\b/,
    'corosync refused the caller, usually because it is neither root nor listed in `uidgid`, or tried to change a read-only key.',
    "Check the caller's user, and the files in /etc/corosync/uidgid.d.",
  ],
  [
    /\bCS_ERR_NOT_EXIST\b/,
    'corosync answered, but does not have the key, node or service that was asked for, usually because its running configuration lacks it.',
    'Compare corosync.conf with the output of `corosync-cmapctl`.',
  ],
  [
    /\bCS_ERR_INVALID_PARAM\b/,
    'corosync or its library rejected a value in the request, so repeating it unchanged usually does not help.',
    "Check the arguments, and read corosync's log of that time.",
  ],
  [
    /Permission denied/i,
    "Usually the caller's user lacks a right on a file or on a directory above it; if the caller is root, suspect SELinux, AppArmor, `root_squash` or a missing execute bit.",
    'Check the path with `namei -l`, the numeric user ids on all nodes, and the audit log.',
  ],
  [
    /No such file or directory/i,
    'A path was missing at that time. Usually it is misspelt, was not installed or created on that node, or is on storage that was not mounted there.',
    'Check the path on that node. If another resource provides it, check that this one is ordered after it.',
  ],
  [
    /Traceback \(most recent call last\)/,
    'A Python program met an exception, and the last line of the traceback names the actual error.',
    'Read the lines that follow, down to the name of the exception.',
  ],
]

/** Explains an error of the system or of a common tool within a message that is already known to be an error. */
export function systemErrorIn(message: string): { readonly text: string; readonly advice: string } | undefined {
  const found = systemErrors.find(([pattern]) => pattern.test(message))
  return found && { text: found[1], advice: found[2] }
}
