/* A faulty client of libqb: gcc -O2 qb-probe.c -lqb
 *   qb-probe truncated SERVICE   requests of every id that end after their header, each on a new connection
 *   qb-probe oversized SERVICE   a request that claims to be longer than the shared memory
 *   qb-probe halfway SERVICE     stops between writing a request and announcing it, for 10 s
 *   qb-probe greedy SERVICE      asks for buffers of 64 MiB
 */
#include <errno.h>
#include <qb/qbipcc.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { BUFFER = 1 << 20, UNKNOWN = 99 };

static void request(qb_ipcc_connection_t *connection, int id, int claimed) {
  struct qb_ipc_request_header header = {id, claimed};
  qb_ipcc_send(connection, &header, sizeof header);
}

static int answered(qb_ipcc_connection_t *connection) {
  static char response[BUFFER];
  for (int i = 0; i < 3000 && qb_ipcc_is_connected(connection); i++)
    if (qb_ipcc_recv(connection, response, sizeof response, 10) > 0) return 1;
  return 0;
}

int main(int argc, char **argv) {
  if (argc != 3) return 2;
  qb_ipcc_connection_t *connection = qb_ipcc_connect(argv[2], strcmp(argv[1], "greedy") ? BUFFER : 64 * BUFFER);
  if (!connection) return printf("refused: %s\n", strerror(errno)), 0;
  if (!strcmp(argv[1], "oversized")) {
    request(connection, 0, 1 << 30);
    puts(answered(connection) ? "answered" : "disconnected");
  } else if (!strcmp(argv[1], "halfway")) {
    int fd, pair[2];
    qb_ipcc_fd_get(connection, &fd);
    int server = dup(fd);
    socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
    dup2(pair[0], fd);
    request(connection, UNKNOWN, 16);
    dup2(server, fd);
    request(connection, UNKNOWN, 16);
    puts("stopped");
    fflush(stdout);
    sleep(10);
  } else {
    for (int id = -1; id < 16; id++) {
      request(connection, id, 16);
      answered(connection);
      qb_ipcc_disconnect(connection);
      if (!(connection = qb_ipcc_connect(argv[2], BUFFER))) return printf("refused: %s\n", strerror(errno)), 1;
    }
    puts("done");
  }
  qb_ipcc_disconnect(connection);
  return 0;
}
