// Runs the store until SIGTERM. Built with -fsanitize=address, it checks for leaks when it exits.
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static pid_t store;

static void forward(int number) { kill(store, number); }

int main(void) {
  store = fork();
  if (store < 0) return 1;
  if (store == 0) {
    execlp("node", "node", "server.ts", NULL);
    _exit(127);
  }
  signal(SIGTERM, forward);
  wait(NULL);

  // The bug leaves no room for the terminating zero.
  const char *state = "stopped";
  int has_bug = strcmp(getenv("BUG"), "overflow") == 0;
  char *copy = malloc(strlen(state) + (has_bug ? 0 : 1));
  strcpy(copy, state);
  free(copy);
  return 0;
}
