/* How a task ends its turn and gets the next one. */
#include <fcntl.h>
#include <linux/futex.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "library.h"

struct shared *shared;
thread_local struct task *self;

static void wait_for_turn(void) {
  while (!atomic_exchange(&self->has_turn, 0))
    REAL(syscall)(SYS_futex, &self->has_turn, FUTEX_WAIT, 0, NULL);
}

void wait_for_first_turn(struct task *task) {
  self = task;
  wait_for_turn();
  self->real_tid = REAL(syscall)(SYS_gettid);
}

void notify_conductor(void) { eventfd_write(TURN_ENDED_FD, 1); }

__attribute__((constructor)) static void join_conductor(void) {
  if (getenv("DSP_STEPPED") == NULL) return;
  struct shared *mapped =
      mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, SHARED_FD, 0);
  if (mapped == MAP_FAILED) abort();
  close(SHARED_FD);
  shared = mapped;
  if (getenv("DSP_MEASURES_CLOCKS") != NULL) {
    trap_cycle_counter();
    start_clocks_behind();
  }
  wait_for_first_turn(&shared->tasks[0]);
}

sigset_t block_signals(void) {
  sigset_t all, before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  return before;
}

static bool has_deliverable_signal(const sigset_t *mask) {
  sigset_t pending;
  sigpending(&pending);
  if (sigisemptyset(&pending)) return false;
  for (int number = 1; number < NSIG; number++)
    if (sigismember(&pending, number) == 1 && sigismember(mask, number) == 0) return true;
  return false;
}

/* Signals are blocked between turns, so that their handlers run in a turn too. */
bool park(microseconds deadline, enum wait_kind kind) {
  sigset_t mask = block_signals();
  catch_up_clocks();
  self->deadline = deadline;
  self->is_polling = kind == FOR_DESCRIPTORS;
  self->state = PARKED;
  notify_conductor();
  wait_for_turn();
  self->is_polling = false;
  bool is_interrupted = has_deliverable_signal(&mask);
  pthread_sigmask(SIG_SETMASK, &mask, NULL);
  if (is_interrupted) errno = EINTR;
  return !is_interrupted;
}

bool await_address(const void *address, microseconds deadline) {
  int error = errno;
  self->awaited = address;
  while (self->awaited != NULL && !is_due(deadline)) park(deadline, FOR_TIME);
  bool is_woken = self->awaited == NULL;
  self->awaited = NULL;
  errno = error;
  return is_woken;
}

struct task *new_task(void) {
  struct task *task = shared->tasks;
  while (task < shared->tasks + shared->task_count && task->state != FREE) task++;
  if (task == shared->tasks + TASKS_MAX)
    refuse("has more than %d processes and threads", TASKS_MAX);
  if (task == shared->tasks + shared->task_count) shared->task_count++;
  *task = (struct task){.state = READY, .id = ++shared->last_id, .deadline = NEVER, .alarm = NEVER};
  return task;
}

void refuse(const char *format, ...) {
  va_list values;
  va_start(values, format);
  vsnprintf(shared->refusal, sizeof shared->refusal, format, values);
  va_end(values);
  for (;;) park(NEVER, FOR_TIME);
}
