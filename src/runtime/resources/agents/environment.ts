export type Environment = Readonly<Record<string, string>>

/** These are meant for the daemon, describe its own process, or would pass for parts of a call. A service must not notify for it. */
const ofDaemon =
  /^(?:(?:MUSTER|NODE|OCF|CIB|CRM|PCMK|LC|LISTEN|WATCHDOG|SYSTEMD|MEMORY_PRESSURE|SUDO)_|(?:NOTIFY_SOCKET|INVOCATION_ID|JOURNAL_STREAM|(?:STATE|RUNTIME)_DIRECTORY|HOME|USER|LOGNAME|PWD|OLDPWD|SHLVL|_)$)/

/** The site's own variables among those of the daemon, such as a proxy. As under Pacemaker, every agent gets them. */
export function siteVariables(all: NodeJS.ProcessEnv = process.env): Environment {
  return Object.fromEntries(
    Object.entries(all).filter(([name]) => /^[a-z_]\w*$/i.test(name) && !ofDaemon.test(name)),
  ) as Environment
}

/** What every agent gets. PAF takes an unset `HA_debug` for 1. */
export function baseEnvironment(site: Environment, searchPath: string): Environment {
  return { HA_debug: '0', ...site, PATH: searchPath, LC_ALL: 'C' }
}
