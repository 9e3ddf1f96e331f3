import { readCib } from '../../formats/cib/read-cib.ts'
import type { Element } from '../../formats/cib/xml.ts'
import type { ToolName } from '../protocol/tool-requests.ts'
import { attrdUpdater } from './attrd-updater.ts'
import { cibadmin } from './cibadmin.ts'
import { crmAttribute, crmMaster } from './crm-attribute.ts'
import { crmMon } from './crm-mon.ts'
import { crmNode } from './crm-node.ts'
import { crmResource } from './crm-resource.ts'
import { crmTicket } from './crm-ticket.ts'
import { crmadmin } from './crmadmin.ts'
import { dlmStonith } from './dlm-stonith.ts'
import { exit, ToolError } from './exit.ts'
import { stonithAdmin } from './stonith-admin.ts'
import type { Invocation, Output, Target, Tool } from './tool.ts'

const tools: Readonly<Record<ToolName, Tool>> = {
  attrd_updater: attrdUpdater,
  cibadmin,
  crm_attribute: crmAttribute,
  crm_master: crmMaster,
  crm_mon: crmMon,
  crm_node: crmNode,
  crm_resource: crmResource,
  crm_ticket: crmTicket,
  crmadmin,
  dlm_stonith: dlmStonith,
  stonith_admin: stonithAdmin,
}

/** Never rejects. */
export function runTool(invocation: Invocation & { readonly tool: ToolName }, target: Target): Promise<Output> {
  const { tool } = invocation
  return tools[tool](invocation, target).catch((error: Error) => ({
    code: exit.error,
    stdout: '',
    stderr: `${tool}: ${error.message}\n`,
  }))
}

/** The target of a call with `CIB_file`. It refuses every change, since a change meant for a file must never reach the cluster. */
export function fileTarget(text: string, now: number): Target {
  function read(): Element {
    const { root, diagnostics } = readCib(text, 'CIB_file')
    if (root) return root
    const errors = diagnostics.map(({ span, message }) => `CIB_file:${span.line}:${span.column}: ${message}`)
    throw new ToolError(exit.badConfiguration, errors.join('\n'))
  }
  function cluster(): never {
    throw new ToolError(exit.unimplemented, 'this call needs the cluster, and is not supported with CIB_file')
  }
  return { now, configuration: read, withStatus: read, verbatim: read, fencings: () => [], cluster }
}
