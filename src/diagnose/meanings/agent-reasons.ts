/** Most agents word these kinds of reasons alike. The first that matches applies. */
export const commonReasons: readonly (readonly [reason: RegExp, text: string, advice: string])[] = [
  [
    /\b(?:NOT safe to run (?:as a clone|cloned)|DO NOT RUN IT AS A CLONE|does not support clone mode|cloned lvm resources)/,
    'The resource is cloned, and the agent refuses that, because two active instances would damage its data.',
    'Make it a plain resource, or use storage that is made for a cluster.',
  ],
  [
    /\b(?:[Cc]lone|[Mm]aster) (?:options|parameters) misconfigured|Misconfigured clone|[Mm]aster\/[Ss]lave (?:configuration|resource|environment)|not configured as master\/slave|M\/S resource|[Pp]romotable (?:clone|resource)/,
    'The agent needs another kind of resource: a plain one, a clone or a promotable clone, with the options that it names.',
    "Compare the resource's meta attributes with the agent's manual page.",
  ],
  [
    /\b(?:[Pp]arameter|OCF_RESKEY_)\S{0,60} (?:\S{1,60} )?(?:is )?(?:not set|required|missing|invalid|must be|mandatory)|\b(?:[Rr]equired|[Mm]andatory|[Ii]nvalid|[Mm]issing) (?:\S{1,60} )?(?:parameter|OCF_RESKEY_|value for)|\bparameter\)? is mandatory|Please (?:set OCF_RESKEY_|specify )|You must (?:identify|specify)|\b(?:can't|cannot|must not) be empty|' option is required|(?:Invalid|Bogus) (?:netmask|IP address|broadcast|LUN|port)/,
    'A parameter of the resource is missing or has a value that the agent refuses.',
    "Compare the resource's parameters with `crm_resource --show-metadata` of its agent.",
  ],
  [
    /(?<![Vv]olume )\b(?:[Uu]ser|[Gg]roup) \S{1,64} (?:does not|doesn't) exis?t|is not a valid user/,
    'The account under which the service is to run is missing on that node. Usually its package is not installed there, or a directory service cannot be reached.',
    'Compare `id NAME` between the nodes, and check the parameter that names the account.',
  ],
  [
    /\bmust be (?:run as )?root\b/,
    'The agent was run by a user other than root, which the cluster does not do.',
    'Repeat the command as root.',
  ],
  [
    /\bis not writable|[Cc]an't (?:write to|create files in)|[Cc]an(?:'t|not) create directory/,
    "The service's user cannot write there. Usually the directory is missing or has another owner, as below /run after a reboot, or the ids of that user differ between the nodes.",
    'Compare the owner and mode of that directory, and `id` of that user, between the nodes.',
  ],
  [
    /\/\S{1,300} (?:does not|doesn't) exist|\/\S{1,300} (?:is )?(?:not found|missing|not readable|not executable)|\b(?:[Cc]annot|[Cc]an't|[Cc]ould(?: not|n't)) find .{1,200}(?:executable|binary|file|directory)|(?:binary|program|command) (?:not found|not installed|does not exist)|is not installed|not an executable|Couldn't find directory|Configuration file \S{1,300} (?:doesn't exist|not found)|Please install /,
    'Something that the agent needs is missing on that node. Usually it is installed only on another node, is on storage that is not mounted yet, or a parameter has the wrong path.',
    'Compare that path between the nodes, and check the order of the resource that provides it.',
  ],
  [
    /\bstill (?:running|active|up)\b|couldn't be stopped|\bnot stopped\b|[Ff]ailed to stop|stop (?:command )?failed/,
    'The service did not end when the agent stopped it. Usually it hangs in I/O, is still in use, or needs longer than the agent waits.',
    "Look for its processes with `ps`, above all in the state D, and read the service's own log of that time.",
  ],
  [
    /could not be started|\bfailed to start\b|\bstart (?:command )?failed|[Cc]an't start |didn't start/,
    'The agent ran the service, which exited or did not come up. The reason is usually in the log of the service, such as a wrong configuration, a port in use or missing data.',
    "Read the service's own log of that time. `crm_resource --force-start -V -r RESOURCE` shows the output of the start, but bypasses the cluster: use it only while the resource is disabled and stopped on every node, and undo it with `--force-stop`.",
  ],
]
