/* Semaphores, mutexes, condition variables and futexes. A waiter parks on the lock's address. */
#include <linux/futex.h>
#include <semaphore.h>
#include <stdarg.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "library.h"

static void await_release(const void *lock) {
  shared->lock_waiters++;
  await_address(lock, NEVER);
  shared->lock_waiters--;
}

/* The count saves a search at each of the many releases that no task waits for. */
static void note_release(const void *lock) {
  if (self != NULL && shared->lock_waiters > 0) wake_waiters(lock);
}

REPLACES int sem_wait(sem_t *semaphore) {
  if (self == NULL) return REAL(sem_wait)(semaphore);
  while (sem_trywait(semaphore) != 0) await_release(semaphore);
  return 0;
}

REPLACES int sem_post(sem_t *semaphore) {
  note_release(semaphore);
  return REAL(sem_post)(semaphore);
}

REPLACES int pthread_mutex_lock(pthread_mutex_t *mutex) {
  if (self == NULL) return REAL(pthread_mutex_lock)(mutex);
  int error;
  while ((error = pthread_mutex_trylock(mutex)) == EBUSY) await_release(mutex);
  return error;
}

REPLACES int pthread_mutex_unlock(pthread_mutex_t *mutex) {
  note_release(mutex);
  return REAL(pthread_mutex_unlock)(mutex);
}

REPLACES int pthread_rwlock_rdlock(pthread_rwlock_t *lock) {
  if (self == NULL) return REAL(pthread_rwlock_rdlock)(lock);
  int error;
  while ((error = pthread_rwlock_tryrdlock(lock)) == EBUSY) await_release(lock);
  return error;
}

REPLACES int pthread_rwlock_wrlock(pthread_rwlock_t *lock) {
  if (self == NULL) return REAL(pthread_rwlock_wrlock)(lock);
  int error;
  while ((error = pthread_rwlock_trywrlock(lock)) == EBUSY) await_release(lock);
  return error;
}

REPLACES int pthread_rwlock_unlock(pthread_rwlock_t *lock) {
  note_release(lock);
  return REAL(pthread_rwlock_unlock)(lock);
}

static int await_condition(pthread_cond_t *condition, pthread_mutex_t *mutex,
                           microseconds deadline) {
  pthread_mutex_unlock(mutex);
  /* Even a wait that is over at once lets time pass, or a loop around it would never end. */
  bool is_woken = await_address(condition, is_due(deadline) ? deadline_after(1) : deadline);
  pthread_mutex_lock(mutex);
  return is_woken ? 0 : ETIMEDOUT;
}

REPLACES int pthread_cond_wait(pthread_cond_t *restrict condition,
                               pthread_mutex_t *restrict mutex) {
  if (self == NULL) return REAL(pthread_cond_wait)(condition, mutex);
  return await_condition(condition, mutex, NEVER);
}

REPLACES int pthread_cond_timedwait(pthread_cond_t *restrict condition,
                                    pthread_mutex_t *restrict mutex,
                                    const struct timespec *restrict end) {
  if (self == NULL) return REAL(pthread_cond_timedwait)(condition, mutex, end);
  return await_condition(condition, mutex, deadline_at(end));
}

REPLACES int pthread_cond_clockwait(pthread_cond_t *restrict condition,
                                    pthread_mutex_t *restrict mutex, clockid_t clock,
                                    const struct timespec *restrict end) {
  return pthread_cond_timedwait(condition, mutex, end);
}

REPLACES int pthread_cond_broadcast(pthread_cond_t *condition) {
  if (self == NULL) return REAL(pthread_cond_broadcast)(condition);
  wake_waiters(condition);
  return 0;
}

/* POSIX allows more than one waiter to be woken. */
REPLACES int pthread_cond_signal(pthread_cond_t *condition) {
  return pthread_cond_broadcast(condition);
}

static long futex(const int *word, int operation, int expected, const struct timespec *time) {
  int command = operation & FUTEX_CMD_MASK;
  if (command == FUTEX_WAKE || command == FUTEX_WAKE_BITSET) {
    wake_waiters(word);
    return 0;
  }
  if (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET)
    refuse("uses the futex operation %d", command);
  if (*word != expected) return fail_with(EAGAIN);
  microseconds deadline =
      command == FUTEX_WAIT ? deadline_after(from_timespec(time)) : deadline_at(time);
  return await_address(word, deadline) ? 0 : fail_with(ETIMEDOUT);
}

/* InnoDB and the C++ library make these system calls by number. */
REPLACES long syscall(long number, ...) {
  long given[6];
  va_list values;
  va_start(values, number);
  for (int i = 0; i < 6; i++) given[i] = va_arg(values, long);
  va_end(values);
  if (self != NULL && number == SYS_futex)
    return futex((int *)given[0], given[1], given[2], (struct timespec *)given[3]);
  if (self != NULL && number == SYS_gettid) return self->id;
  if (self != NULL && number == SYS_getrandom) return getrandom((void *)given[0], given[1], 0);
  return REAL(syscall)(number, given[0], given[1], given[2], given[3], given[4], given[5]);
}
