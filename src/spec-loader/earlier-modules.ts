/**
 * The modules with machines that have moved: the present path of each, by the path that the traces and the archived specs of an
 * earlier release name.
 */
export const movedModules: ReadonlyMap<string, string> = new Map([
  ['cfg', 'corosync/cfg'],
  ['cluster', 'cluster/controller'],
  ['cluster-nodes', 'cluster/stacks'],
  ['config-replication', 'ticket/config-replication'],
  ['cpg', 'groups/cpg'],
  ['envelope', 'totem/envelope'],
  ['evs', 'totem/evs'],
  ['knet', 'totem/knet'],
  ['nodelist', 'cluster/nodelist'],
  ['satellite', 'satellite/satellite'],
  ['satellite-nodes', 'satellite/stacks'],
  ['sync', 'totem/sync'],
  ['ticket', 'ticket/ticket'],
  ['totempg', 'totem/totempg'],
  ['view-filter', 'groups/view-filter'],
  ['views', 'groups/views'],
  ['votequorum', 'votequorum/votequorum'],
])
