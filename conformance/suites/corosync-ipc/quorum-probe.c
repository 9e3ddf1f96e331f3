/* A client of libquorum and libvotequorum: gcc quorum-probe.c -lquorum -lvotequorum
 *
 * quorum-probe track    prints the events of both models of libquorum, and of libvotequorum if there is one, until it is killed
 * quorum-probe info N…  prints votequorum_getinfo of these nodes
 * quorum-probe calls    makes right and wrong calls, with a device of its own, and prints their results
 */
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SHOW(call) printf("%s = %d\n", #call, call)

static quorum_handle_t q0, q1;
static votequorum_handle_t vq;
static votequorum_ring_id_t ring;

static void list(const char *name, uint32_t count, const uint32_t *nodes) {
  printf(" %s", name);
  for (uint32_t i = 0; i < count; i++) printf(" %u", nodes[i]);
}

static void on_quorum0(quorum_handle_t h, uint32_t quorate, uint64_t seq, uint32_t count, uint32_t *nodes) {
  printf("model0 quorate %u ring .%lx", quorate, seq);
  list("members", count, nodes);
  puts("");
}

static void on_quorum1(quorum_handle_t h, uint32_t quorate, struct quorum_ring_id id, uint32_t count, const uint32_t *nodes) {
  printf("model1 quorate %u ring %x.%lx", quorate, id.nodeid, id.seq);
  list("members", count, nodes);
  puts("");
}

static void on_nodes1(quorum_handle_t h, struct quorum_ring_id id, uint32_t count, const uint32_t *nodes,
                      uint32_t joins, const uint32_t *joined, uint32_t leaves, const uint32_t *left) {
  printf("model1 nodes ring %x.%lx", id.nodeid, id.seq);
  list("members", count, nodes);
  list("joined", joins, joined);
  list("left", leaves, left);
  puts("");
}

static int by_id(const void *a, const void *b) {
  return (int)((const votequorum_node_t *)a)->nodeid - (int)((const votequorum_node_t *)b)->nodeid;
}

static void on_votes(votequorum_handle_t h, uint64_t context, uint32_t quorate, uint32_t count, votequorum_node_t *nodes) {
  /* Corosync's order depends on who joined when. */
  qsort(nodes, count, sizeof *nodes, by_id);
  printf("votequorum %lx quorate %u states", context, quorate);
  for (uint32_t i = 0; i < count; i++) printf(" %u:%u", nodes[i].nodeid, nodes[i].state);
  puts("");
}

static void on_ring(votequorum_handle_t h, uint64_t context, votequorum_ring_id_t id, uint32_t count, uint32_t *nodes) {
  ring = id;
  printf("votequorum %lx nodes ring %x.%lx", context, id.nodeid, id.seq);
  list("members", count, nodes);
  puts("");
}

static void on_expected(votequorum_handle_t h, uint64_t context, uint32_t expected) {
  printf("votequorum %lx expected %u\n", context, expected);
}

static void info(unsigned node) {
  struct votequorum_info i;
  cs_error_t error = votequorum_getinfo(vq, node, &i);
  if (error != CS_OK) printf("info %u = %d\n", node, error);
  else
    printf("info %u: node %u state %u votes %u expected %u highest %u total %u quorum %u flags %u device %u '%s'\n", node,
           i.node_id, i.node_state, i.node_votes, i.node_expected_votes, i.highest_expected, i.total_votes, i.quorum, i.flags,
           i.qdevice_votes, i.qdevice_name);
}

/* The ring has delivered what was asked before once it has delivered a change of expected votes. */
static void settle(void) {
  struct votequorum_info i;
  votequorum_getinfo(vq, 0, &i);
  votequorum_setexpected(vq, i.node_expected_votes);
  votequorum_dispatch(vq, CS_DISPATCH_ONE);
  info(0);
}

static void calls(void) {
  int quorate = -1;
  SHOW(quorum_getquorate(q0, &quorate));
  printf("quorate %d\n", quorate);
  SHOW(quorum_trackstop(q0));
  SHOW(quorum_trackstart(q0, CS_TRACK_CHANGES_ONLY));
  SHOW(quorum_trackstart(q0, CS_TRACK_CURRENT));
  SHOW(quorum_dispatch(q0, CS_DISPATCH_ALL));
  SHOW(quorum_trackstart(q1, CS_TRACK_CURRENT));
  SHOW(quorum_dispatch(q1, CS_DISPATCH_ALL));
  SHOW(votequorum_trackstop(vq));
  SHOW(votequorum_trackstart(vq, 7, CS_TRACK_CHANGES));
  SHOW(votequorum_trackstart(vq, 8, CS_TRACK_CURRENT));
  SHOW(votequorum_dispatch(vq, CS_DISPATCH_ALL));
  SHOW(votequorum_setexpected(vq, 0));
  SHOW(votequorum_setexpected(vq, 100));
  SHOW(votequorum_dispatch(vq, CS_DISPATCH_ONE));
  SHOW(votequorum_setvotes(vq, 9, 1));
  SHOW(votequorum_qdevice_poll(vq, "a", 1, ring));
  SHOW(votequorum_qdevice_update(vq, "a", "b"));
  SHOW(votequorum_qdevice_master_wins(vq, "a", 1));
  SHOW(votequorum_qdevice_unregister(vq, "a"));
  SHOW(votequorum_qdevice_register(vq, "a"));
  SHOW(votequorum_qdevice_register(vq, "a"));
  SHOW(votequorum_qdevice_register(vq, "b"));
  SHOW(votequorum_qdevice_poll(vq, "a", 1, (votequorum_ring_id_t){0}));
  SHOW(votequorum_qdevice_poll(vq, "b", 1, ring));
  SHOW(votequorum_qdevice_poll(vq, "a", 1, ring));
  SHOW(votequorum_qdevice_master_wins(vq, "b", 1));
  SHOW(votequorum_qdevice_master_wins(vq, "a", 1));
  SHOW(votequorum_qdevice_update(vq, "b", "c"));
  SHOW(votequorum_qdevice_update(vq, "a", "c"));
  settle();
  SHOW(votequorum_trackstart(vq, 9, CS_TRACK_CURRENT));
  SHOW(votequorum_dispatch(vq, CS_DISPATCH_ALL));
  SHOW(votequorum_qdevice_unregister(vq, "a"));
  SHOW(votequorum_qdevice_unregister(vq, "c"));
  settle();
  SHOW(votequorum_setvotes(vq, 0, 1));
  settle();
  SHOW(votequorum_trackstop(vq));
}

static int track(int votes) {
  struct pollfd fds[3] = {{-1, POLLIN}, {-1, POLLIN}, {-1, POLLIN}};
  quorum_fd_get(q0, &fds[0].fd);
  quorum_fd_get(q1, &fds[1].fd);
  quorum_trackstart(q0, CS_TRACK_CHANGES);
  quorum_trackstart(q1, CS_TRACK_CHANGES);
  if (votes) {
    votequorum_fd_get(vq, &fds[2].fd);
    votequorum_trackstart(vq, 0xfedcba9876543210, CS_TRACK_CHANGES);
  }
  while (poll(fds, 3, -1) >= 0) {
    if (quorum_dispatch(q0, CS_DISPATCH_ALL) != CS_OK || quorum_dispatch(q1, CS_DISPATCH_ALL) != CS_OK) break;
    if (votes && votequorum_dispatch(vq, CS_DISPATCH_ALL) != CS_OK) break;
  }
  return 1;
}

int main(int argc, char **argv) {
  quorum_callbacks_t model0 = {.quorum_notify_fn = on_quorum0};
  quorum_model_v1_data_t model1 = {QUORUM_MODEL_V1, .quorum_notify_fn = on_quorum1, .nodelist_notify_fn = on_nodes1};
  votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_votes, .votequorum_nodelist_notify_fn = on_ring,
                                      .votequorum_expectedvotes_notify_fn = on_expected};
  uint32_t type0, type1;
  setlinebuf(stdout);
  if (argc < 2 || quorum_initialize(&q0, &model0, &type0) != CS_OK) return 1;
  if (quorum_model_initialize(&q1, QUORUM_MODEL_V1, (quorum_model_data_t *)&model1, &type1, NULL) != CS_OK) return 1;
  int votes = votequorum_initialize(&vq, &callbacks) == CS_OK;
  printf("types %u %u\n", type0, type1);
  if (!strcmp(argv[1], "track")) return track(votes);
  alarm(60);
  if (!strcmp(argv[1], "calls")) calls();
  for (int i = 2; i < argc; i++) info(atoi(argv[i]));
  return 0;
}
