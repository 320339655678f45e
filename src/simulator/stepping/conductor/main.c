/*
 * conductor FOLDER LIBRARY BUSY_SECONDS SERVER [ARGUMENT...]
 *
 * Runs until its standard input ends, which also happens when dsp is killed. Then it ends the
 * server and removes FOLDER.
 */
#include <errno.h>
#include <ftw.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "conductor.h"

static const char *folder;

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *place) {
  remove(path);
  return 0;
}

[[noreturn]] static void clean_up_and_exit(int status) {
  kill_server();
  nftw(folder, remove_entry, 16, FTW_DEPTH | FTW_PHYS | FTW_MOUNT);
  exit(status);
}

void finish(void) { clean_up_and_exit(0); }

void fail(const char *call) {
  fprintf(stderr, "%s: %s\n", call, strerror(errno));
  clean_up_and_exit(1);
}

void *resize(void *memory, size_t bytes) {
  void *resized = realloc(memory, bytes);
  if (resized == NULL) fail("realloc");
  return resized;
}

static void handle(const struct request *request, const char *payload) {
  if (request->kind == KILL) return kill_server();
  if (request->kind == START) start_server(request->argument, request->address);
  set_clocks(request);
  if (request->kind == SIGNAL) signal_server(request->argument);
  if (request->kind == OPEN) open_connection(request);
  if (request->kind >= DATA) queue_input(request, payload);
  do run_ready_tasks();
  while (exchange_bytes());
  report_log();
}

int main(int count, char **arguments) {
  if (count < 5) return 64;
  folder = arguments[1];
  busy_seconds_max = atof(arguments[3]);
  signal(SIGPIPE, SIG_IGN);
  /* The server's orphans become children of this process, which can then wait for their end. */
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  if (chdir(folder) != 0) fail("chdir");
  configure_server(arguments + 4, arguments[2]);
  open_channel();
  for (;;) {
    struct request request;
    const char *payload = read_request(&request);
    handle(&request, payload);
    send_reply(next_deadline());
  }
}
