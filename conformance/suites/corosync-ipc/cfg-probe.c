/* A client of libcfg, for what corosync-cfgtool does not call: gcc -O2 cfg-probe.c -lcfg
 *
 *   track yes|no|silent|die   is asked before a shutdown, and does that
 *   shutdown FLAGS            0 asks, 1 regardless, 2 at once
 *   reply                     to a shutdown that nobody proposed
 *   rings                     the older link status
 *   status NODE VERSION
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <corosync/corotypes.h>
#include <corosync/cfg.h>

static const char *manner;

static void asked(corosync_cfg_handle_t handle, corosync_cfg_shutdown_flags_t flags) {
  printf("asked with flags %d\n", flags);
  if (!strcmp(manner, "die")) exit(0);
  if (strcmp(manner, "silent")) corosync_cfg_replyto_shutdown(handle, !strcmp(manner, "yes"));
}

static int rings(corosync_cfg_handle_t handle) {
  char **names, **statuses;
  unsigned count;
  int result = corosync_cfg_ring_status_get(handle, &names, &statuses, &count);
  for (unsigned i = 0; result == CS_OK && i < count; i++) printf("%s: %s\n", names[i], statuses[i]);
  return result;
}

static int status(corosync_cfg_handle_t handle, unsigned node, int version) {
  struct corosync_cfg_node_status_v1 got;
  int result = corosync_cfg_node_status_get(handle, node, version, &got);
  if (result != CS_OK) return result;
  printf("node %u reachable %d\n", got.nodeid, got.reachable);
  for (int i = 0; i < CFG_MAX_LINKS; i++) {
    struct corosync_knet_link_status_v1 *link = &got.link_status[i];
    if (link->enabled)
      printf("link %d connected %d mtu %u from %s to %s\n", i, link->connected, link->mtu, link->src_ipaddr, link->dst_ipaddr);
  }
  return result;
}

int main(int argc, char **argv) {
  corosync_cfg_callbacks_t callbacks = {asked};
  corosync_cfg_handle_t handle;
  setvbuf(stdout, NULL, _IOLBF, 0);
  int result = corosync_cfg_initialize(&handle, &callbacks);
  if (result != CS_OK || argc < 2) return 2;
  if (!strcmp(argv[1], "track") && argc == 3) {
    manner = argv[2];
    printf("tracking: %d\n", corosync_cfg_trackstart(handle, 0));
    corosync_cfg_dispatch(handle, CS_DISPATCH_BLOCKING);
    return 0;
  }
  if (!strcmp(argv[1], "shutdown") && argc == 3) result = corosync_cfg_try_shutdown(handle, atoi(argv[2]));
  else if (!strcmp(argv[1], "reply")) result = corosync_cfg_replyto_shutdown(handle, 1);
  else if (!strcmp(argv[1], "rings")) result = rings(handle);
  else if (!strcmp(argv[1], "status") && argc == 4) result = status(handle, atoi(argv[2]), atoi(argv[3]));
  else return 2;
  printf("result %d\n", result);
  return 0;
}
