import { historyLine, nodeHeading } from '../muster-outputs.ts'
import { fencingEntry } from './text/fencing-entry.ts'
/** Whether the XML reader should take a text. It also takes an empty text, for which it reports an error. */
export function isXml(text: string): boolean {
  return /^\s*(?:<(?!pre>|code>)|$)/.test(text) && !isMonitorXml(text)
}

/** Whether a text is the output of `crm_mon --output-as=xml` or `pcs status xml`. */
export function isMonitorXml(text: string): boolean {
  return /^\s*(?:<\?xml[^>]*>\s*)?<(?:crm_mon|pacemaker-result)\b[^>]*>\s*(?:<pacemakerd\b[^>]*>\s*)?<(?:summary>|status code="102")/.test(
    text.slice(0, 4_096),
  )
}

/** Whether a text is a whole output of crm_mon for a cluster that has no nodes, or that does not run. */
export function isStatusWithoutNodes(text: string): boolean {
  if (isMonitorXml(text))
    return /<\/(?:crm_mon|pacemaker-result)>/.test(text) && !/<node |<nodes_configured number="[1-9]/.test(text)
  const counts = [...text.matchAll(/^[>\t *]{0,20}(\d+) nodes? (?:configured|and )/gim)]
  return text.includes('Current DC: ') && counts.length > 0 && counts.every(([, count]) => count === '0')
}

const signs =
  /(?:^|[\s#$])(?:pcs (?:-\S+|resource|constraint|stonith(?! (?:fence|confirm|sbd))|property|status|config)|crm (?:configure|status))\s|^[>\t ]{0,20}(?:primitive \S+ \S|(?:coll?ocation|order|location) \S+ .{0,200}: |node (?:\d+:|\$id=))| \(class=\w| Constraints:|Online: \[|Current DC: |\((?:ocf|stonith):\S{1,200}\):/m

/** Whether the start of a text looks like input for `readPosted`. */
export function looksLikeCibOrText(head: string): boolean {
  return /<cib[\s>]/.test(head) || signs.test(head) || isMonitorXml(head)
}

/** Whether a text lists resources with their states, as `pcs resource` does without the heading of a status. */
export function looksLikeResourceList(head: string): boolean {
  return /^[>\t *]{0,20}[\w.:-]{1,200}\s{1,80}\((?:ocf|stonith|systemd|lsb|service):\S{1,200}\):\s{1,80}(?:Started|Stopped|FAILED|Master|Slave|Promoted|Unpromoted)\b/m.test(
    head,
  )
}

const statusParts = [
  nodeHeading,
  historyLine,
  /^[>\t ]{0,20}(?:\d+: cs:\w+ (?:ro|st):|\S+ (?:node-id:\d+ )?role:(?:Primary|Secondary)\b|\d+:\S{1,200} {1,80}[A-Z]\S{1,80} {1,80}(?:Primar|Second)\w{0,3}[/(]|\S{1,3} ResourceName {1,200}\S{1,3} Node .{1,300} Usage )/m,
  /^[>\t ]{0,20}Hosts +clone_state |^[>\s*+]{0,20}hana_\w{3}_roles\s{1,40}: /m,
  /^[>\t ]{0,20}\d{1,3}[\t ]{1,20}[\w.-]{1,80}[\t ]{1,20}(?:reset|off|crashdump)[\t ]{1,20}[\w.-]+\s*$/m,
  /^[>\t ]{0,20}(?:ticket: \S{1,200}, leader: |(?:site|arbitrator) {1,12}\S{1,80}, last recv: )/m,
  /^[>\s]{0,20}Operation \S+ for \S+ \(\S+\) (?:returned|failed)/m,
  /^[>\s*]{0,20}[\w.:-]+_\d+ (?:on \S+ '|\(node=)/m,
  /^[>\s*]{0,20}\S+ (?:\S+-interval )?\w+ on \S+ (?:returned '|could not be executed)/m,
  new RegExp(String.raw`^[>\s*]{0,20}${fencingEntry.source}`, 'm'),
  /^[>\s*]{0,20}Node \S+(?: \(\d+\))?: UNCLEAN/m,
  /^[>\t ]{0,20}(?:quorum (?:OK|No quorum)|(?:service \w+:\d+|lrm \S+) \(|Qdevice(?:-net)? information|Expected votes: |dlm lockspaces\s)/m,
  /^[>\t ]{0,20}(?:TASK ERROR: |file \S{1,80}storage\.cfg line |Cannot initialize [A-Z]+ service|Error: cluster is not |Status of pacemakerd: '(?!Pacemaker is running)|(?:crm_mon: )?(?:Error: )?Connection to cluster failed)/m,
]

/** Whether a text has a part of a status that names no cluster to explore, or the status of Proxmox HA, qdevice or DRBD. */
export function looksLikeStatusPart(head: string): boolean {
  return statusParts.some(one => one.test(head))
}
