/** The diagnostic codes for CIBs, as `muster explain` prints them. */
export const cibCodes: Readonly<Record<string, { readonly title: string; readonly explanation: string }>> = {
  CB001: {
    title: 'The file is not well-formed XML',
    explanation:
      'A tag is not closed, a quote is missing, an attribute is duplicated, or the like. The position is where the parser ' +
      'stopped; the cause may be slightly earlier. The rest of the file was not read.',
  },
  CB002: {
    title: 'A document type in a CIB',
    explanation: 'A CIB has no DOCTYPE. It could define entities that expand without bound, so it is rejected.',
  },
  CB003: {
    title: 'The file exceeds the size limits',
    explanation:
      'The limits are 256 MiB of XML or 4 MiB of other text, 5,000 nodes, 1.5 million elements, nested 64 deep, ' +
      '256 attributes of one element, and 1,000 instances of a clone or ' +
      'bundle; sets, tags and references may expand to a million constraints and two million elements. ' +
      'Larger input is rejected before it is processed.',
  },
  CB004: {
    title: 'The file is not a CIB',
    explanation:
      'A CIB has the root element `cib`, with `configuration` in it. `cibadmin --query` prints the one of a running cluster; ' +
      'Pacemaker keeps its own in /var/lib/pacemaker/cib, and the inputs of past decisions in /var/lib/pacemaker/pengine.',
  },
  CB005: {
    title: 'A constraint names a resource that is not configured',
    explanation:
      'Neither a resource, nor a template, nor a tag has this id. Pacemaker rejects the whole file when it is loaded, as ' +
      '`muster check` reports; `muster policy` ignores the constraint.',
  },
  CB006: {
    title: 'A feature that Muster nodes cannot run safely',
    explanation:
      'A node refuses such a CIB at its first start and as a replacement. If the cluster has stored it already, the node starts, ' +
      'reports the feature in its log and status, and neither starts nor promotes the affected resources. ' +
      '`muster check` and `muster policy` accept these features, as Pacemaker does.',
  },
  CB007: {
    title: 'The CIB is too large for a ring',
    explanation:
      'Each member of a Muster cluster keeps the XML and what is compiled from it in memory, and takes up to 16 MiB of both. ' +
      'Some 25,000 simple resources fit. `muster policy` takes CIBs of any size.',
  },
  CB008: {
    title: 'A line could not be parsed',
    explanation:
      'The file is read as the output or the commands of pcs, crm or crm_mon. This line is none of those, or has an error ' +
      'at the position shown. It is ignored; in a resource definition, the part before that position still applies. ' +
      'Put `#` before a line of prose, or give the XML: `pcs cluster cib` or `cibadmin --query` prints it.',
  },
  CB009: {
    title: 'Missing information was assumed',
    explanation:
      'The text is only a part of a CIB. To replace an assumption, add what is missing to the file: the output of ' +
      '`pcs config` and `pcs status --full`, or of `crm configure show` and `crm_mon -1Afr`.',
  },
  CB010: {
    title: 'A Pacemaker 1 setting',
    explanation:
      'The schema of the CIB is older than pacemaker-3.0. Pacemaker 2 renames, moves or drops this setting before it ' +
      'decides, and so does Muster. `cibadmin --upgrade` writes the change into the CIB.',
  },
  CB011: {
    title: 'Invalid nesting of resources',
    explanation:
      'A group has primitives in it, a clone a primitive or a group, and a bundle at most a primitive. The schema of Pacemaker allows nothing else.',
  },
  CB012: {
    title: 'A setting that Muster nodes treat differently',
    explanation:
      'Nodes accept this CIB, but do not act on the setting as Pacemaker does. The message says what they do instead.',
  },
  CB013: {
    title: 'A constraint seems to misspell a resource',
    explanation:
      'The text defines no resource of this name, but one of nearly this name. pcs and crm would reject the constraint. ' +
      'If the text is an excerpt and the name is right, add the definition of the resource.',
  },
  CB014: {
    title: "The CIB violates Pacemaker's schema",
    explanation:
      'An element or attribute is unknown, misplaced or missing, a value is invalid, an id is used twice, or a reference has no ' +
      'target. A node refuses such a CIB at its first start, and any change that adds such a mistake. A stored CIB still loads, ' +
      'and its mistakes do not block other changes. If a file lacks an id that is only a label, as that of an nvpair, it is supplied.',
  },
  CB016: {
    title: 'A node of the CIB disagrees with the nodelist',
    explanation:
      'The nodelist of corosync.conf says which machine has which id and name, so the CIB is corrected to it. An entry keeps its ' +
      'attributes, and goes to the node with its name or else to the one with its id. Any other entry is removed. Fence devices and ' +
      'constraints that name a node stay as they are.',
  },
}
