/*
 * The library that is preloaded into a server. It replaces the calls of the C library that wait,
 * read a clock, draw random bytes or use the network. See docs/adr/0026-stepped-servers.md.
 */
#pragma once
#include <dlfcn.h>
#include <errno.h>
#include <signal.h>
#include <time.h>

#include "../shared.h"

/* Marks a replacement. Everything else is hidden from the server. */
#define REPLACES __attribute__((visibility("default")))

/* The C library's own function of this name. */
#define REAL(name)                                      \
  ({                                                    \
    static typeof(name) *real;                      \
    if (real == NULL) real = dlsym(RTLD_NEXT, #name);   \
    real;                                               \
  })

/* The calling task. NULL outside of turns, where replacements call the real function. */
extern thread_local struct task *self __attribute__((tls_model("initial-exec")));

/* turns.c */
enum wait_kind { FOR_TIME, FOR_DESCRIPTORS };
/* Ends the turn and waits for the next. False, with EINTR, if a signal handler has run. */
bool park(microseconds deadline, enum wait_kind kind);
/* Parks until wake_waiters(address). False at the deadline. */
bool await_address(const void *address, microseconds deadline);
struct task *new_task(void);
void wait_for_first_turn(struct task *task);
void notify_conductor(void);
sigset_t block_signals(void);
/* Ends the run. The text continues "the server ...". */
[[noreturn]] void refuse(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* clocks.c */
microseconds from_timespec(const struct timespec *time);
microseconds deadline_after(microseconds duration);
microseconds deadline_at(const struct timespec *time);
bool is_due(microseconds deadline);
void note_real_wait(int milliseconds);
void start_clocks_behind(void);
void catch_up_clocks(void);

/* chance.c */
void trap_cycle_counter(void);

static inline int fail_with(int error) {
  errno = error;
  return -1;
}
