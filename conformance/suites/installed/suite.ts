import { installedMuster } from '../../lab/hosts/installed.ts'
import { labSuite } from '../services/lab-suite.ts'
import type { SuiteResult } from '../suite.ts'
import { datesAfterRestart } from './dates.ts'
import { defaults } from './defaults.ts'
import { exporter } from './exporter.ts'
import { gateConfirmation } from './gate.ts'
import { lifeCycles } from './life-cycle.ts'
import { rollingUpgrades } from './rolling-upgrade.ts'
import { setups } from './setup.ts'
import { chromium, statusPage } from './status-page.ts'
import { takeovers } from './takeover.ts'
import { upgrades } from './upgrade.ts'
import { watchdogs } from './watchdog.ts'

/** Muster as a system service: its defaults and unit, watchdog fencing, upgrades, and taking over from Pacemaker. */
export function installed(): Promise<SuiteResult> {
  return labSuite({
    suite: 'installed',
    // The longest first.
    scenarios: [
      ...rollingUpgrades,
      ...takeovers,
      ...upgrades,
      datesAfterRestart,
      ...watchdogs,
      ...lifeCycles,
      ...setups,
      statusPage,
      gateConfirmation,
      ...defaults,
    ],
    compared: [exporter],
    defaultScenarios: 'defaults,watchdog_partition,status_page,takeover,gate_confirmation,rolling_from_previous',
    nightlyStacks: 'muster',
    labs: 4,
    musterOf: installedMuster,
    packages: { systemd: '/usr/bin/systemd-analyze', python3: '/usr/bin/python3', booth: '/etc/booth', chromium },
  })
}
