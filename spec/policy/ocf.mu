/// The tasks, execution statuses and exit codes of resource operations, and the role that each exit code shows. The values are those of
/// the OCF resource agent API and of Pacemaker's status section. The roles are in `policy/state`.

use policy/state: promoted, started, stopped, unknown

// ---------------------------------------------------------------- tasks

const taskStart: text = "start"
const taskStop: text = "stop"
const taskMonitor: text = "monitor"
const taskPromote: text = "promote"
const taskDemote: text = "demote"
const taskMigrateTo: text = "migrate_to"
const taskMigrateFrom: text = "migrate_from"
const taskNotify: text = "notify"
const taskReloadAgent: text = "reload-agent"

/// These three call no agent. `Job` in `cluster/outcomes` describes them.
const taskAsyncmon: text = "asyncmon"
const taskCompare: text = "compare"
const taskExpect: text = "expect"

/// A repeated stop that is not recorded (see `cluster/executor`).
const taskSettle: text = "settle"

// ---------------------------------------------------------------- execution statuses

const statusUnknown: int = -2
const statusPending: int = -1
const statusDone: int = 0
const statusCancelled: int = 1
const statusTimedOut: int = 2
const statusNotSupported: int = 3
const statusError: int = 4
const statusHardError: int = 5
const statusFatalError: int = 6
const statusNotInstalled: int = 7
const statusNotConnected: int = 8
const statusNoFenceDevice: int = 10
const statusNoSecrets: int = 11

// ---------------------------------------------------------------- exit codes

const exitUnknown: int = -1
const exitOk: int = 0
const exitError: int = 1
const exitInvalidParameter: int = 2
const exitUnimplemented: int = 3
const exitNoPermission: int = 4
const exitNotInstalled: int = 5
const exitNotConfigured: int = 6
const exitNotRunning: int = 7
const exitPromoted: int = 8
const exitFailedPromoted: int = 9
const exitDegraded: int = 190
const exitDegradedPromoted: int = 191

// ---------------------------------------------------------------- what a result says about a role

type InstanceHealth = Healthy | Degraded | Broken
type MonitorFinding = { role: int, health: InstanceHealth }

/// The meaning of a monitor's exit code. Any other code leaves the role open.
const monitorFindings: map<int, MonitorFinding> = {
  exitNotRunning: MonitorFinding(role: stopped, health: Healthy),
  exitOk: MonitorFinding(role: started, health: Healthy),
  exitDegraded: MonitorFinding(role: started, health: Degraded),
  exitPromoted: MonitorFinding(role: promoted, health: Healthy),
  exitDegradedPromoted: MonitorFinding(role: promoted, health: Degraded),
  exitFailedPromoted: MonitorFinding(role: promoted, health: Broken)
}

/// The role that a monitor's exit code shows, or `unknown`.
fn roleShownBy(code: int): int = if code in monitorFindings then monitorFindings[code].role else unknown

/// Whether a monitor has found the instance started or promoted, possibly degraded.
fn showsWorking(code: int): bool = roleShownBy(code) > stopped and monitorFindings[code].health != Broken

/// Whether a monitor has found the instance started or promoted, and not degraded.
fn showsHealthy(code: int): bool = roleShownBy(code) > stopped and monitorFindings[code].health == Healthy

/// Maps the degraded exit codes to the corresponding successes.
fn effectiveExitCode(code: int): int =
  if code == exitDegraded then exitOk else if code == exitDegradedPromoted then exitPromoted else code
