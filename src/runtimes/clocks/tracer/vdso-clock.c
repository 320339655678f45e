/*
 * The clock functions of a node whose wall clock is wrong, for x86-64 Linux. dsp maps this code
 * into the node's processes, makes the vDSO's own functions jump to it, and changes the settings
 * while they run. `node scripts/build-clock-code.ts` compiles it into vdso-clock-code.ts.
 *
 * Monotonic clocks stay right: the kernel ends waits by them.
 *
 * It is position-independent, and has no data but its settings, which are on the next page.
 */
typedef long ns_t;

struct timespec { long sec, nsec; };
struct timeval { long sec, usec; };

/* Encoded by settings.ts. */
struct settings {
  ns_t since;  /* of CLOCK_MONOTONIC */
  long rate;   /* gained per 2^32 ns */
  ns_t offset; /* always, or in every other period */
  ns_t period; /* of a strobe; 0 for none */
};

/*
 * The settings in use have the number `changes % 2`. dsp writes the others and then counts the
 * change, so a process never reads half of a change.
 */
__attribute__((visibility("hidden"))) volatile struct {
  struct settings settings[2];
  unsigned char changes;
} node;

/* CLOCK_REALTIME, its coarse and alarm variants, CLOCK_TAI */
static constexpr int wall_clocks = 1 << 0 | 1 << 5 | 1 << 8 | 1 << 11;

static inline long system_call(long number, long first, void *second) {
  long result;
  __asm__ volatile("syscall"
                   : "=a"(result)
                   : "0"(number), "D"(first), "S"(second)
                   : "rcx", "r11", "memory");
  return result;
}

/* The kernel ignores the upper half of the clock's number. It marks the call for dated-calls.ts. */
static inline long real_time(int clock, struct timespec *time) {
  return system_call(228, (unsigned)clock | 0x647370L << 32, time);
}

long clock_gettime(int clock, struct timespec *time) {
  long result = real_time(clock, time);
  if (result != 0 || (unsigned)clock > 11 || !(wall_clocks >> clock & 1)) return result;
  ns_t ns;
  unsigned char changes;
  do {
    changes = node.changes;
    volatile struct settings *current = &node.settings[changes & 1];
    ns = time->nsec;
    ns_t elapsed = 0;
    if (current->rate != 0 || current->period != 0) {
      struct timespec now;
      real_time(1, &now);
      elapsed = now.sec * 1000000000 + now.nsec - current->since;
      ns += (ns_t)((__int128)elapsed * current->rate >> 32);
    }
    if (current->period == 0 || (elapsed / current->period & 1) == 0) ns += current->offset;
  } while (changes != node.changes);
  long sec = ns / 1000000000;
  ns -= sec * 1000000000;
  if (ns < 0) {
    ns += 1000000000;
    sec--;
  }
  time->sec += sec;
  time->nsec = ns;
  return 0;
}

long gettimeofday(struct timeval *time, void *zone) {
  if (time != 0) {
    clock_gettime(0, (struct timespec *)time);
    time->usec = (unsigned)time->usec / 1000;
  }
  return zone == 0 ? 0 : system_call(96, 0, zone);
}

long time(long *sec) {
  struct timespec now;
  clock_gettime(0, &now);
  if (sec != 0) *sec = now.sec;
  return now.sec;
}
