/* Gives turns, one at a time. Where several tasks are ready, the seed decides. */
#include <errno.h>
#include <linux/futex.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "conductor.h"

int turn_ended_fd;
static uint64_t chance;

/* For each slot that has had a turn, a descriptor that is readable once its process has ended. */
static int process_fds[TASKS_MAX];

static bool is_alive(const struct task *task) {
  return task->state != FREE && task->state != ZOMBIE;
}

void set_clocks(const struct request *request) {
  shared->wall = request->wall;
  shared->monotonic = request->monotonic;
  chance = request->chance;
  FOR_EACH_TASK(task) {
    if (!is_alive(task) || task->alarm > shared->monotonic) continue;
    task->alarm = NEVER;
    kill(task->real_pid, SIGALRM);
    wake_process(task->process);
  }
}

microseconds next_deadline(void) {
  microseconds next = NEVER;
  FOR_EACH_TASK(task) {
    if (is_alive(task) && task->deadline < next) next = task->deadline;
    if (is_alive(task) && task->alarm < next) next = task->alarm;
  }
  return next;
}

static void free_slot(struct task *task) {
  int *fd = &process_fds[task - shared->tasks];
  if (*fd > 0) close(*fd);
  *fd = 0;
  *task = (struct task){.state = FREE};
}

void forget_tasks(void) {
  FOR_EACH_TASK(task) free_slot(task);
  shared->task_count = 0;
}

static void bury_process(int process) {
  if (process == FIRST_VIRTUAL_ID) return report_exit();
  /* A process is a zombie just before SIGCHLD is sent. Any wait takes the lock that covers both. */
  waitid(P_ALL, 0, &(siginfo_t){0}, WEXITED | WNOHANG | WNOWAIT);
  FOR_EACH_TASK(task) {
    if (task->process != process) continue;
    if (task->id != process) free_slot(task);
    else {
      task->state = ZOMBIE;
      wake_process(task->parent);
    }
  }
}

enum turn_end { TASK_PARKED, THREAD_ENDED, PROCESS_ENDED, TASK_STUCK };

static bool has_thread_ended(const struct task *task) {
  return syscall(SYS_tgkill, task->real_pid, task->real_tid, 0) != 0;
}

static enum turn_end await_turn_end(const struct task *task, int process_fd) {
  struct pollfd watched[] = {{.fd = turn_ended_fd, .events = POLLIN},
                             {.fd = process_fd, .events = POLLIN},
                             {.fd = STDIN_FILENO, .events = POLLIN}};
  struct watch watch = {0};
  /* Nothing signals the end of a thread, so it is polled. It may also park in a destructor. */
  bool is_leaving = false;
  for (long waited_us = 0;;) {
    long step_us = is_leaving ? 50 : WATCH_INTERVAL_MS * 1000;
    if (ppoll(watched, 3, &(struct timespec){0, step_us * 1000}, NULL) < 0) continue;
    if (watched[2].revents != 0) finish();
    if (watched[0].revents != 0) {
      eventfd_read(turn_ended_fd, &(eventfd_t){0});
      if (task->state == PARKED) return TASK_PARKED;
      is_leaving = task->state == LEAVING;
    } else if (watched[1].revents != 0) return PROCESS_ENDED;
    else if (is_leaving && has_thread_ended(task)) return THREAD_ENDED;
    else if ((waited_us += step_us) >= WATCH_INTERVAL_MS * 1000) {
      waited_us = 0;
      if (is_stuck(task, &watch)) return TASK_STUCK;
    }
  }
}

static enum turn_end run_turn(struct task *task) {
  int *process_fd = &process_fds[task - shared->tasks];
  if (task->is_reaped) return PROCESS_ENDED;
  if (*process_fd <= 0) *process_fd = syscall(SYS_pidfd_open, task->real_pid, 0);
  if (*process_fd < 0 && errno != ESRCH) fail("pidfd_open");
  if (*process_fd < 0) return PROCESS_ENDED;
  task->state = RUNNING;
  atomic_store(&task->has_turn, 1);
  syscall(SYS_futex, &task->has_turn, FUTEX_WAKE, 1);
  return await_turn_end(task, *process_fd);
}

void give_turn(struct task *task) {
  enum turn_end end = run_turn(task);
  if (shared->new_port != 0) emit(LISTENING, shared->new_port, NULL, 0);
  shared->new_port = 0;
  if (shared->refusal[0] != '\0') {
    emit(REFUSED, 0, shared->refusal, strlen(shared->refusal));
    kill_server();
  } else if (end == TASK_STUCK) kill_server();
  else if (end == PROCESS_ENDED) bury_process(task->process);
  else if (end == THREAD_ENDED) {
    free_slot(task);
    wake_waiters(task);
  }
}

static struct task *choose_ready_task(void) {
  struct task *chosen = NULL;
  unsigned count = 0;
  FOR_EACH_TASK(task) {
    if (task->state == ZOMBIE && task->is_reaped) free_slot(task);
    if (task->deadline <= shared->monotonic) make_ready(task);
    if (task->state == READY && next_random(&chance) % ++count == 0) chosen = task;
  }
  return chosen;
}

void run_ready_tasks(void) {
  struct timespec began, now;
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &began);
  unsigned turns = 0;
  for (struct task *task; (task = choose_ready_task()) != NULL;) {
    give_turn(task);
    /* Tasks that wake each other without end, as in an endless parallel query, have short turns. */
    if (++turns % 1024 != 0) continue;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    if (now.tv_sec - began.tv_sec <= busy_seconds_max) continue;
    emit(BUSY, 0, NULL, 0);
    kill_server();
  }
}
