/// The stack of one corosync node, including a group with views.

use totem/evs: Evs
use totem/totempg: Totempg
use totem/sync: Sync
use groups/cpg: Cpg
use votequorum/votequorum: Votequorum
use groups/views: Views
use groups/view-filter: ViewFilter
use corosync/cfg: Cfg

stack Corosync = Evs, Totempg, Sync, Cpg, Votequorum, Views, ViewFilter, Cfg
