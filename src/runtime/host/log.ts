/** As in syslog. A `warning` is a fault that the cluster can handle; an `error` usually needs an operator. */
export type Severity = 'error' | 'warning' | 'info'

/** Writes one line of a daemon's log. The severity is `info` unless it is given. */
export type Log = (event: string, text: string, severity?: Severity) => void
