/* Each new thread is a task. */
#include "library.h"

static pthread_key_t leaving;

/* The turn goes on: other destructors may follow, and the conductor waits for the thread's end. */
static void announce_leaving(void *task) {
  self->state = LEAVING;
  notify_conductor();
}

static void create_key(void) { pthread_key_create(&leaving, announce_leaving); }

static void *run_thread(void *task) {
  wait_for_first_turn(task);
  pthread_setspecific(leaving, task);
  pthread_sigmask(SIG_SETMASK, &self->signal_mask, NULL);
  return self->start(self->argument);
}

REPLACES int pthread_create(pthread_t *restrict thread, const pthread_attr_t *restrict attributes,
                            void *(*start)(void *), void *restrict argument) {
  if (self == NULL) return REAL(pthread_create)(thread, attributes, start, argument);
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  pthread_once(&once, create_key);
  struct task *task = new_task();
  task->process = self->process;
  task->real_pid = self->real_pid;
  task->start = start;
  task->argument = argument;
  task->signal_mask = block_signals();
  int error = REAL(pthread_create)(thread, attributes, run_thread, task);
  pthread_sigmask(SIG_SETMASK, &task->signal_mask, NULL);
  if (error == 0) task->thread = *thread;
  else *task = (struct task){.state = FREE};
  return error;
}

static struct task *task_of(pthread_t thread) {
  FOR_EACH_TASK(task) if (task->thread == thread && task->process == self->process) return task;
  return NULL;
}

REPLACES int pthread_join(pthread_t thread, void **result) {
  for (struct task *task; self != NULL && (task = task_of(thread)) != NULL;)
    await_address(task, NEVER);
  return REAL(pthread_join)(thread, result);
}

REPLACES int pthread_kill(pthread_t thread, int number) {
  if (self != NULL && number != 0) wake_process(self->process);
  return REAL(pthread_kill)(thread, number);
}

/* A cancelled thread would run outside of its turn. Redis tries this only when it has crashed. */
REPLACES int pthread_cancel(pthread_t thread) {
  return self == NULL ? REAL(pthread_cancel)(thread) : ESRCH;
}
