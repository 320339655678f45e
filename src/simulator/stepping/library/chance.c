/* Random bytes from the seed, and the facts about the host that would differ between runs. */
#include <fcntl.h>
#include <ifaddrs.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

#include "library.h"

REPLACES ssize_t getrandom(void *result, size_t length, unsigned flags) {
  if (self == NULL) return REAL(syscall)(SYS_getrandom, result, length, flags);
  for (size_t i = 0; i < length; i++) ((uint8_t *)result)[i] = next_random(&shared->random);
  return length;
}

/* OpenSSL's generator, behind PostgreSQL's random(), gen_random_uuid() and nonces. */
REPLACES int RAND_bytes(unsigned char *result, int length) {
  return getrandom(result, length, 0) == length;
}

static bool is_random_device(const char *path) {
  return self != NULL && (strcmp(path, "/dev/urandom") == 0 || strcmp(path, "/dev/random") == 0);
}

/* Redis seeds its hash tables from the device, which decides the order of SMEMBERS and SCAN. */
static int open_random_bytes(void) {
  uint8_t bytes[4096];
  int fd = memfd_create("random", MFD_CLOEXEC);
  ssize_t length = getrandom(bytes, sizeof bytes, 0);
  return pwrite(fd, bytes, length, 0) == length ? fd : -1;
}

/*
 * Redis reports its resident memory from the first two. Valkey reads its monotonic clock from the
 * processor unless the third is missing.
 */
static bool is_hidden(const char *path) {
  return self != NULL && (strcmp(path, "/proc/self/stat") == 0 ||
                          strcmp(path, "/proc/self/smaps") == 0 ||
                          strcmp(path, "/proc/cpuinfo") == 0);
}

REPLACES int open(const char *path, int flags, ...) {
  va_list values;
  va_start(values, flags);
  mode_t mode = flags & O_CREAT || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(values, mode_t) : 0;
  va_end(values);
  if (is_hidden(path)) return fail_with(ENOENT);
  if (is_random_device(path)) return open_random_bytes();
  /* No power fails here, so a write need not wait for the real disk. */
  return openat(AT_FDCWD, path, self == NULL ? flags : flags & ~(O_SYNC | O_DIRECT), mode);
}

REPLACES FILE *fopen(const char *restrict path, const char *restrict mode) {
  if (is_random_device(path)) return fdopen(open_random_bytes(), "r");
  if (!is_hidden(path)) return REAL(fopen)(path, mode);
  errno = ENOENT;
  return NULL;
}

REPLACES int open64(const char *path, int flags, ...) __attribute__((alias("open")));
REPLACES FILE *fopen64(const char *restrict path, const char *restrict mode)
    __attribute__((alias("fopen")));

/* MariaDB puts a hardware address into UUID(). */
REPLACES int getifaddrs(struct ifaddrs **interfaces) {
  *interfaces = NULL;
  return 0;
}

#ifdef __x86_64__
/* MariaDB seeds RAND() from the processor's cycle counter. Reading it traps, and this answers. */
static void answer_cycle_counter(int number, siginfo_t *info, void *context) {
  static uint64_t cycles;
  greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
  const void *instruction = (const void *)registers[REG_RIP];
  bool is_trap = info->si_code == SI_KERNEL;
  int length = 0;
  if (is_trap && memcmp(instruction, "\x0f\x31", 2) == 0) length = 2;          /* rdtsc */
  else if (is_trap && memcmp(instruction, "\x0f\x01\xf9", 3) == 0) length = 3; /* rdtscp */
  else signal(SIGSEGV, SIG_DFL); /* A real crash, which happens again on return. */
  if (length == 0) return;
  cycles += 1000;
  registers[REG_RAX] = (uint32_t)cycles;
  registers[REG_RDX] = cycles >> 32;
  registers[REG_RIP] += length;
}

void trap_cycle_counter(void) {
  struct sigaction action = {.sa_sigaction = answer_cycle_counter, .sa_flags = SA_SIGINFO};
  sigaction(SIGSEGV, &action, NULL);
  prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
}
#else
void trap_cycle_counter(void) {}
#endif
