/** Pacemaker's tools that Muster does not implement, and that can work on a CIB file. */
export const fileTools: readonly string[] = ['crm_shadow', 'crm_simulate', 'crm_verify']

/** Pacemaker's own copy of the CIB, which is outdated while a node of Muster runs the resources. */
export const pacemakersCib = '/var/lib/pacemaker/cib/cib.xml'

/** The options that make a call a query; `*` for all calls. With `CIB_file`, some others only pretend to act. */
const queries: Readonly<Record<string, string>> = {
  cibadmin: '-Q -Ql --query -a --empty',
  crm_attribute: '--list-options',
  crm_mon: '*',
  crm_resource: `-L --list -l --list-raw -q --query-xml -w --query-xml-raw -W --locate -a --constraints -A --stack -Y --why
    -O --list-operations -o --list-all-operations --digests --validate --show-metadata --list-standards --list-agents
    --list-ocf-providers --list-ocf-alternatives --list-options`,
  crm_simulate: '*',
  crm_ticket: '-l --info -L --details -w --raw -q --query-xml -c --constraints -G --get-attr',
  crm_verify: '*',
  stonith_admin: '-I --list-installed -M --metadata -K --validate',
}

/** Whether Pacemaker's own program gives the right answer to this call from a copy of the CIB. */
export function isQuery(tool: string, args: readonly string[]): boolean {
  const options = queries[tool]?.split(/\s+/) ?? []
  return options.includes('*') || args.some(word => options.includes(word.replace(/=.*/s, '')))
}
