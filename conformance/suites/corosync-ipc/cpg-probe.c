/* A client of libcpg, for suites and benchmarks: gcc -O2 cpg-probe.c -lcpg
 *
 * cpg-probe GROUP [STEP...] joins the group, whose name is given in hex, and takes its steps, or lines of standard input.
 *   verbose          prints every event from here on
 *   members:N        waits until the group has N members
 *   send:N:SIZE      multicasts N messages as fast as they are taken
 *   flood:SECONDS:SIZE
 *   receive:N        waits until N more messages have arrived than at the last such step
 *   ping:N:SIZE      one message at a time, until it is back; prints the median and the 99th percentile in microseconds
 *   sleep:SECONDS    reads nothing
 *   wait:SECONDS
 *   list, leave
 * Each message carries its sender's count and a pattern. One that is damaged, missing or out of order ends the program.
 */
#include <corosync/cpg.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { LARGEST = 17 << 20, SENDERS = 64 };

static cpg_handle_t cpg;
static struct cpg_name group;
static int fd, verbose;
static unsigned self;
static long members, sent, own, arrived, awaited, refused;
static char *pattern;
static struct {
  uint32_t node, pid;
  long next;
} senders[SENDERS];

static double now(void) {
  struct timespec t;
  clock_gettime(CLOCK_MONOTONIC, &t);
  return t.tv_sec + t.tv_nsec / 1e9;
}

static void must(const char *what, cs_error_t result) {
  if (result == CS_OK) return;
  printf("%s: error %d\n", what, result);
  exit(1);
}

static void delivered(cpg_handle_t h, const struct cpg_name *name, uint32_t node, uint32_t pid, void *body, size_t size) {
  long count;
  int i = 0;
  memcpy(&count, body, sizeof count);
  while (i < SENDERS - 1 && senders[i].node && (senders[i].node != node || senders[i].pid != pid)) i++;
  int named = name->length == group.length && !memcmp(name->value, group.value, group.length);
  if (!named || memcmp((char *)body + 8, pattern + 8, size - 8) || (senders[i].node && senders[i].next != count)) {
    printf("message %ld of node %u is damaged or out of order\n", count, node);
    exit(1);
  }
  senders[i].node = node;
  senders[i].pid = pid;
  senders[i].next = count + 1;
  arrived++;
  own += node == self && pid == (uint32_t)getpid();
  if (verbose) printf("%zu bytes from %u\n", size, node);
}

static void print(const char *what, const struct cpg_address *list, size_t count, int reasons) {
  printf("%s", what);
  for (size_t i = 0; i < count; i++) printf(reasons ? " %u(%u)" : " %u", list[i].nodeid, list[i].reason);
}

static void changed(cpg_handle_t h, const struct cpg_name *name, const struct cpg_address *all, size_t count,
                    const struct cpg_address *left, size_t lefts, const struct cpg_address *joined, size_t joins) {
  members = count;
  for (size_t i = 0; i < lefts; i++)
    for (int j = 0; j < SENDERS; j++)
      if (senders[j].node == left[i].nodeid && senders[j].pid == left[i].pid) senders[j].pid = 0;
  if (!verbose) return;
  print("members", all, count, 0);
  print("; left", left, lefts, 1);
  print("; joined", joined, joins, 1);
  puts("");
}

static void ring_changed(cpg_handle_t h, struct cpg_ring_id ring, uint32_t count, const uint32_t *nodes) {
  if (!verbose) return;
  printf("ring of");
  for (uint32_t i = 0; i < count; i++) printf(" %u", nodes[i]);
  puts("");
}

/* One event at a time while they are printed, so that a step ends at its own event. */
static void pump(int ms) {
  struct pollfd readable = {fd, POLLIN};
  if (poll(&readable, 1, ms) <= 0) return;
  cs_error_t result = cpg_dispatch(cpg, verbose ? CS_DISPATCH_ONE_NONBLOCKING : CS_DISPATCH_ALL);
  if (result != CS_ERR_TRY_AGAIN) must("dispatch", result);
}

static void multicast(long size) {
  struct iovec body = {pattern, size};
  memcpy(pattern, &sent, sizeof sent);
  cs_error_t result;
  while ((result = cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &body, 1)) == CS_ERR_TRY_AGAIN) refused++, pump(1);
  must("multicast", result);
  if (++sent % 32 == 0 || size > 4096) pump(0);
}

static int ascending(const void *a, const void *b) { return (*(double *)a > *(double *)b) - (*(double *)a < *(double *)b); }

static void ping(long count, long size) {
  double *took = calloc(count, sizeof *took);
  for (long i = 0; i < count; i++) {
    double began = now();
    multicast(size);
    while (own < sent) pump(100);
    took[i] = (now() - began) * 1e6;
  }
  qsort(took, count, sizeof *took, ascending);
  printf("round trip %.0f %.0f\n", took[count / 2], took[count * 99 / 100]);
  free(took);
}

static void list(void) {
  struct cpg_address all[CPG_MEMBERS_MAX];
  int count = CPG_MEMBERS_MAX;
  must("membership", cpg_membership_get(cpg, &group, all, &count));
  print("listed", all, count, 0);
  puts("");
}

static void take(const char *step) {
  char verb[16] = "";
  long n = 0, size = 8;
  sscanf(step, "%15[a-z]:%ld:%ld", verb, &n, &size);
  double until = now() + n;
  if (size < 8 || size > LARGEST) must(step, CS_ERR_INVALID_PARAM);
  if (!strcmp(verb, "verbose")) verbose = 1;
  else if (!strcmp(verb, "members")) while (members != n) pump(100);
  else if (!strcmp(verb, "send")) while (n-- > 0) multicast(size);
  else if (!strcmp(verb, "flood")) while (now() < until) multicast(size);
  else if (!strcmp(verb, "ping")) ping(n, size);
  else if (!strcmp(verb, "sleep")) sleep(n);
  else if (!strcmp(verb, "wait")) while (now() < until) pump(100);
  else if (!strcmp(verb, "list")) list();
  else if (!strcmp(verb, "leave")) must("leave", cpg_leave(cpg, &group));
  else if (!strcmp(verb, "receive")) {
    for (awaited += n; arrived < awaited;) pump(100);
    printf("received %ld\n", n);
  } else must(step, CS_ERR_INVALID_PARAM);
}

int main(int argc, char **argv) {
  if (argc < 2) return 2;
  cpg_model_v1_data_t model = {CPG_MODEL_V1, delivered, changed, ring_changed, CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF};
  for (unsigned byte; group.length < CPG_MAX_NAME_LENGTH && sscanf(argv[1] + 2 * group.length, "%2x", &byte) == 1;)
    group.value[group.length++] = byte;
  setlinebuf(stdout);
  pattern = malloc(LARGEST);
  for (int i = 0; i < LARGEST; i++) pattern[i] = i % 251;
  must("initialize", cpg_model_initialize(&cpg, CPG_MODEL_V1, (cpg_model_data_t *)&model, NULL));
  must("descriptor", cpg_fd_get(cpg, &fd));
  must("node id", cpg_local_get(cpg, &self));
  cs_error_t result;
  while ((result = cpg_join(cpg, &group)) == CS_ERR_TRY_AGAIN) usleep(10000);
  must("join", result);
  for (int i = 2; i < argc; i++) take(argv[i]);
  for (char line[80]; argc == 2 && fgets(line, sizeof line, stdin);) take(line);
  while (own < sent) pump(100);
  must("finalize", cpg_finalize(cpg));
  return 0;
}
