/* Clocks and alarms. Time stands still during a turn. */
#include <string.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/times.h>
#include <unistd.h>

#include "library.h"

enum { PER_SECOND = 1000000 };

/*
 * Without a conductor the server runs freely, to fill a template. Its clocks then start a minute
 * before the simulator's first day, 2000-01-01, and advance only while it sleeps.
 */
static const microseconds template_date = (946684800LL - 60) * PER_SECOND;
static microseconds slept;

void note_real_wait(int milliseconds) { slept += milliseconds * 1000LL; }

/*
 * MariaDB measures its clocks when it starts, and reads one that stands still for most of a second.
 * So its clocks start a little behind, and catch up as they are read.
 */
static microseconds lag;

void start_clocks_behind(void) { lag = 100000; }

void catch_up_clocks(void) { lag = 0; }

static microseconds next_lag(void) { return lag == 0 ? 0 : (lag -= 5); }

static microseconds wall_now(void) {
  return shared == NULL ? template_date + slept : shared->wall - next_lag();
}

static microseconds monotonic_now(void) {
  return shared == NULL ? slept : shared->monotonic - next_lag();
}

/* Rounds up, and treats a time that is centuries away as never. */
microseconds from_timespec(const struct timespec *time) {
  if (time == NULL || time->tv_sec > NEVER / 4 / PER_SECOND) return NEVER;
  return time->tv_sec * PER_SECOND + (time->tv_nsec + 999) / 1000;
}

microseconds deadline_after(microseconds duration) {
  return duration == NEVER ? NEVER : monotonic_now() + duration;
}

/* A condition variable does not reveal its clock. The two are decades apart, so the time does. */
microseconds deadline_at(const struct timespec *time) {
  microseconds end = from_timespec(time);
  if (end == NEVER || end < wall_now() / 2) return end;
  return deadline_after(end - wall_now());
}

bool is_due(microseconds deadline) { return monotonic_now() >= deadline; }

REPLACES int clock_gettime(clockid_t clock, struct timespec *time) {
  bool is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  microseconds now = is_wall ? wall_now() : monotonic_now();
  *time = (struct timespec){now / PER_SECOND, now % PER_SECOND * 1000};
  return 0;
}

REPLACES int gettimeofday(struct timeval *restrict time, void *restrict zone) {
  microseconds now = wall_now();
  *time = (struct timeval){now / PER_SECOND, now % PER_SECOND};
  if (zone != NULL) memset(zone, 0, sizeof(struct timezone));
  return 0;
}

REPLACES time_t time(time_t *result) {
  time_t seconds = wall_now() / PER_SECOND;
  if (result != NULL) *result = seconds;
  return seconds;
}

/* PostgreSQL's deadlock, lock, statement and idle timeouts. The conductor sends SIGALRM. */
REPLACES int setitimer(__itimer_which_t which, const struct itimerval *restrict timer,
                       struct itimerval *restrict old) {
  if (self == NULL) return REAL(setitimer)(which, timer, old);
  if (which != ITIMER_REAL || timerisset(&timer->it_interval))
    refuse("sets a repeating or profiling timer");
  if (old != NULL) *old = (struct itimerval){0};
  microseconds duration = timer->it_value.tv_sec * PER_SECOND + timer->it_value.tv_usec;
  FOR_EACH_TASK(task) if (task->process == self->process) task->alarm = NEVER;
  if (duration > 0) self->alarm = deadline_after(duration);
  return 0;
}

REPLACES unsigned alarm(unsigned seconds) {
  setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {seconds, 0}}, NULL);
  return 0;
}

/* Computing takes no time. Redis puts these figures into INFO, which clients read on connecting. */
REPLACES int getrusage(__rusage_who_t who, struct rusage *usage) {
  *usage = (struct rusage){0};
  return 0;
}

REPLACES clock_t clock(void) { return 0; }

REPLACES clock_t times(struct tms *usage) {
  *usage = (struct tms){0};
  return monotonic_now() / (PER_SECOND / 100);
}
