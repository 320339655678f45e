/* Waits for descriptors, signals and time. Each tries without waiting, and otherwise parks. */
#include <poll.h>
#include <sched.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <unistd.h>

#include "library.h"

static microseconds deadline_after_ms(int milliseconds) {
  return milliseconds < 0 ? NEVER : deadline_after(milliseconds * 1000LL);
}

/* A loop that polls without a timeout would never let time pass, so it is parked now and then. */
static bool has_timed_out(microseconds deadline) {
  static thread_local unsigned polls;
  if (!is_due(deadline)) return false;
  if (++polls % 1000 == 0) park(deadline_after(100), FOR_TIME);
  return true;
}

REPLACES int epoll_wait(int set, struct epoll_event *events, int max, int milliseconds) {
  if (self == NULL) {
    int count = REAL(epoll_wait)(set, events, max, milliseconds);
    if (count == 0) note_real_wait(milliseconds);
    return count;
  }
  microseconds deadline = deadline_after_ms(milliseconds);
  do {
    int count = REAL(epoll_wait)(set, events, max, 0);
    if (count != 0 || has_timed_out(deadline)) return count;
  } while (park(deadline, FOR_DESCRIPTORS));
  return -1;
}

REPLACES int poll(struct pollfd *descriptors, nfds_t length, int milliseconds) {
  if (self == NULL) return REAL(poll)(descriptors, length, milliseconds);
  microseconds deadline = deadline_after_ms(milliseconds);
  do {
    int count = REAL(poll)(descriptors, length, 0);
    if (count != 0 || has_timed_out(deadline)) return count;
  } while (park(deadline, FOR_DESCRIPTORS));
  return -1;
}

/* What poll becomes in a program that is compiled with _FORTIFY_SOURCE. */
REPLACES int __poll_chk(struct pollfd *descriptors, nfds_t length, int milliseconds, size_t size) {
  return poll(descriptors, length, milliseconds);
}

REPLACES int select(int length, fd_set *restrict readable, fd_set *restrict writable,
                    fd_set *restrict failed, struct timeval *restrict timeout) {
  if (self == NULL) return REAL(select)(length, readable, writable, failed, timeout);
  microseconds deadline =
      timeout == NULL ? NEVER : deadline_after(timeout->tv_sec * 1000000 + timeout->tv_usec);
  fd_set *sets[] = {readable, writable, failed}, asked[3];
  for (int i = 0; i < 3; i++)
    if (sets[i] != NULL) asked[i] = *sets[i];
  do {
    for (int i = 0; i < 3; i++)
      if (sets[i] != NULL) *sets[i] = asked[i];
    int count = REAL(select)(length, readable, writable, failed, &(struct timeval){0});
    if (count != 0 || has_timed_out(deadline)) return count;
  } while (park(deadline, length > 0 ? FOR_DESCRIPTORS : FOR_TIME));
  return -1;
}

static int sleep_until(microseconds deadline, struct timespec *left) {
  while (!is_due(deadline)) {
    if (park(deadline, FOR_TIME)) continue;
    microseconds rest = is_due(deadline) ? 0 : deadline - shared->monotonic;
    if (left != NULL) *left = (struct timespec){rest / 1000000, rest % 1000000 * 1000};
    return -1;
  }
  return 0;
}

REPLACES int nanosleep(const struct timespec *duration, struct timespec *left) {
  if (self == NULL) return REAL(nanosleep)(duration, left);
  return sleep_until(deadline_after(from_timespec(duration)), left);
}

REPLACES int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time,
                             struct timespec *left) {
  if (self == NULL) return REAL(clock_nanosleep)(clock, flags, time, left);
  int result = flags & TIMER_ABSTIME ? sleep_until(deadline_at(time), NULL) : nanosleep(time, left);
  return result == 0 ? 0 : EINTR;
}

REPLACES int usleep(useconds_t duration) {
  return nanosleep(&(struct timespec){duration / 1000000, duration % 1000000 * 1000}, NULL);
}

REPLACES unsigned sleep(unsigned seconds) {
  struct timespec left = {0};
  nanosleep(&(struct timespec){seconds, 0}, &left);
  return left.tv_sec;
}

REPLACES int sched_yield(void) {
  if (self == NULL) return REAL(sched_yield)();
  park(deadline_after(1), FOR_TIME);
  return 0;
}

REPLACES int sigwaitinfo(const sigset_t *restrict signals, siginfo_t *restrict info) {
  if (self == NULL) return REAL(sigwaitinfo)(signals, info);
  do {
    int number = sigtimedwait(signals, info, &(struct timespec){0});
    if (number > 0) return number;
  } while (park(NEVER, FOR_TIME));
  return -1;
}

REPLACES int sigwait(const sigset_t *restrict signals, int *restrict number) {
  do *number = sigwaitinfo(signals, NULL);
  while (*number < 0 && errno == EINTR);
  return *number < 0 ? errno : 0;
}
