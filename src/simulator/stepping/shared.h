/*
 * The memory that the conductor shares with all processes and threads ("tasks") of one server.
 * It needs no lock: either the conductor runs, or exactly one task.
 */
#pragma once
#include <netinet/in.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <sys/types.h>
#include <sys/un.h>

/* The descriptors that a server inherits: its folder, an eventfd that ends a turn, this memory. */
enum { FOLDER_FD = 3, TURN_ENDED_FD = 4, SHARED_FD = 5 };

/* The Unix socket that stands for a TCP port. The path is short wherever the folder is. */
#define PORT_PATH "/proc/self/fd/3/port-%hu"

enum { TASKS_MAX = 2048, FIRST_VIRTUAL_ID = 100 };

typedef int64_t microseconds;
constexpr microseconds NEVER = INT64_MAX;

enum task_state {
  FREE,
  READY,
  RUNNING,
  PARKED,
  LEAVING, /* a thread that runs its destructors */
  ZOMBIE,  /* a process that has ended, until its parent has waited for it */
};

struct task {
  enum task_state state;
  atomic_int has_turn; /* a futex */
  /* Ids that are the same in every run. A process has the id of its first task. */
  int id, process, parent;
  pid_t real_pid, real_tid;
  bool is_reaped;

  /* What a parked task waits for. Times are those of the monotonic clock. */
  microseconds deadline, alarm;
  const void *awaited;
  bool is_polling;

  /* For threads only. */
  pthread_t thread;
  void *(*start)(void *);
  void *argument;
  sigset_t signal_mask;
};

struct shared {
  microseconds wall, monotonic;
  uint64_t random;
  struct in_addr address;
  int last_id;
  int lock_waiters;
  /* Messages to the conductor, which resets them. */
  uint16_t new_port;
  bool has_full_socket;
  char refusal[200];
  /* The slots from here on are free. */
  int task_count;
  struct task tasks[TASKS_MAX];
};

/* The abstract name of the conductor's end of a connection. It carries the client's address. */
struct client_name {
  sa_family_t family;
  char abstract;
  uint64_t unique;
  struct sockaddr_in address;
};

#define FOR_EACH_TASK(task) \
  for (struct task *task = shared->tasks; task < shared->tasks + shared->task_count; task++)

extern struct shared *shared;

static inline void make_ready(struct task *task) {
  if (task->state == PARKED) task->state = READY;
}

static inline void wake_process(int process) {
  FOR_EACH_TASK(task) if (task->process == process) make_ready(task);
}

enum { ALL_PROCESSES = 0 };

/* A task that is woken spuriously finds no event, and parks again. */
static inline void wake_pollers(int process) {
  FOR_EACH_TASK(task) {
    if (task->is_polling && (process == ALL_PROCESSES || task->process == process))
      make_ready(task);
  }
}

static inline void wake_waiters(const void *address) {
  FOR_EACH_TASK(task) {
    if (task->awaited != address) continue;
    task->awaited = NULL;
    make_ready(task);
  }
}

/* SplitMix64. */
static inline uint64_t next_random(uint64_t *state) {
  uint64_t bits = *state += 0x9e3779b97f4a7c15;
  bits = (bits ^ (bits >> 30)) * 0xbf58476d1ce4e5b9;
  bits = (bits ^ (bits >> 27)) * 0x94d049bb133111eb;
  return bits ^ (bits >> 31);
}
