/* Each new process is a task, under an id that is the same in every run. */
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "library.h"

REPLACES pid_t getpid(void) { return self == NULL ? REAL(getpid)() : self->process; }

REPLACES pid_t getppid(void) { return self == NULL ? REAL(getppid)() : self->parent; }

REPLACES pid_t fork(void) {
  if (self == NULL) return REAL(fork)();
  struct task *parent = self, *child = new_task();
  child->process = child->id;
  child->parent = parent->process;
  sigset_t mask = block_signals();
  /* The child runs its fork handlers before its first turn, so they must not touch the tasks. */
  self = NULL;
  pid_t pid = REAL(fork)();
  if (pid == 0) {
    REAL(prctl)(PR_SET_PDEATHSIG, SIGKILL);
    if (REAL(getppid)() != parent->real_pid) _exit(1);
    wait_for_first_turn(child);
  } else {
    self = parent;
    if (pid > 0) child->real_pid = pid;
    else *child = (struct task){.state = FREE};
  }
  pthread_sigmask(SIG_SETMASK, &mask, NULL);
  return pid > 0 ? child->id : pid;
}

/* All processes must die with the conductor. PostgreSQL would ask for a gentler signal. */
REPLACES int prctl(int option, ...) {
  unsigned long given[4];
  va_list values;
  va_start(values, option);
  for (int i = 0; i < 4; i++) given[i] = va_arg(values, unsigned long);
  va_end(values);
  if (self != NULL && option == PR_SET_PDEATHSIG) return 0;
  return REAL(prctl)(option, given[0], given[1], given[2], given[3]);
}

static struct task *process_of(pid_t id) {
  FOR_EACH_TASK(task) if (task->id == id && task->process == id && !task->is_reaped) return task;
  return NULL;
}

/* SIGKILL cannot be held back until the victim's turn, so its death becomes part of this one. */
static void wait_for_death(pid_t pid) {
  struct pollfd process = {.fd = REAL(syscall)(SYS_pidfd_open, pid, 0), .events = POLLIN};
  if (process.fd < 0) return;
  while (REAL(poll)(&process, 1, -1) < 0) continue;
  close(process.fd);
}

/* Only the server's own processes can be reached. */
REPLACES int kill(pid_t id, int number) {
  if (self == NULL) return REAL(kill)(id, number);
  struct task *target = process_of(abs(id));
  if (target == NULL) return fail_with(ESRCH);
  if (number != 0) wake_process(target->process);
  int result = REAL(kill)(id < 0 ? -target->real_pid : target->real_pid, number);
  if (result == 0 && number == SIGKILL) wait_for_death(target->real_pid);
  return result;
}

static pid_t reap(pid_t pid) {
  FOR_EACH_TASK(task) {
    if (task->real_pid != pid || task->id != task->process || task->is_reaped) continue;
    task->is_reaped = true;
    return task->id;
  }
  return pid;
}

REPLACES pid_t waitpid(pid_t id, int *status, int options) {
  if (self == NULL) return REAL(waitpid)(id, status, options);
  struct task *child = id > 0 ? process_of(id) : NULL;
  if (id > 0 && child == NULL) return fail_with(ECHILD);
  do {
    pid_t pid = REAL(waitpid)(child == NULL ? -1 : child->real_pid, status, options | WNOHANG);
    if (pid > 0) return reap(pid);
    if (pid < 0 || options & WNOHANG) return pid;
  } while (park(NEVER, FOR_TIME));
  return -1;
}

/* Another program would run in real time, and could outlive the run. Its command may be secret. */

REPLACES int system(const char *command) {
  if (self != NULL) refuse("runs a shell command");
  return REAL(system)(command);
}

REPLACES FILE *popen(const char *command, const char *mode) {
  if (self != NULL) refuse("runs a shell command");
  return REAL(popen)(command, mode);
}
