/*
 * What Node.js cannot do by itself, for x86-64 Linux. `node scripts/build-clock-code.ts` compiles
 * it into native-code.ts. It needs no C library, and the one file has two uses:
 *
 * - As an addon, it is a function that makes any system call.
 * - As a program, `dsp-clocks TRACER COMMAND...`, it waits to be traced and becomes the command.
 */
typedef unsigned long size_t;

static long system_call(long number, long a, long b, long c, long d, long e, long f) {
  register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
  long result;
  __asm__ volatile("syscall"
                   : "=a"(result)
                   : "0"(number), "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9)
                   : "rcx", "r11", "memory");
  return result;
}

#define CALL(number, a, b, c) system_call(number, (long)(a), (long)(b), (long)(c), 0, 0, 0)

/* Node-API, whose binary interface is stable. Each function returns 0 for success. */
int napi_get_cb_info(void *env, void *info, size_t *count, void **values, void **, void **);
int napi_get_value_int64(void *env, void *value, long *result);
int napi_get_value_bigint_int64(void *env, void *value, long *result, bool *lossless);
int napi_get_buffer_info(void *env, void *value, long *address, size_t *length);
int napi_create_int64(void *env, long value, void **result);
int napi_create_function(void *env, const char *name, size_t, void *callback, void *, void **);

/* The arguments are numbers, bigints or buffers; a buffer stands for its address. */
static void *call_from_node(void *env, void *info) {
  void *values[7], *result;
  long words[7];
  size_t count = 7;
  bool lossless;
  napi_get_cb_info(env, info, &count, values, 0, 0);
  for (size_t n = 0; n < 7; n++) {
    words[n] = 0;
    if (n < count && napi_get_value_int64(env, values[n], &words[n]) != 0 &&
        napi_get_value_bigint_int64(env, values[n], &words[n], &lossless) != 0)
      napi_get_buffer_info(env, values[n], &words[n], 0);
  }
  long value = system_call(words[0], words[1], words[2], words[3], words[4], words[5], words[6]);
  napi_create_int64(env, value, &result);
  return result;
}

void *napi_register_module_v1(void *env, void *exports) {
  napi_create_function(env, "systemCall", -1, call_from_node, 0, &exports);
  return exports;
}

enum { READ = 0, WRITE = 1, OPEN = 2, CLOSE = 3, NANOSLEEP = 35, EXECVE = 59, EXIT = 60 };
enum { PRCTL = 157, PR_SET_NAME = 15, PR_SET_PTRACER = 0x59616d61, ENOEXEC = 8 };

/* The rest of the text if it begins with the prefix. */
static const char *after(const char *prefix, const char *text) {
  while (*prefix != 0)
    if (*prefix++ != *text++) return nullptr;
  return text;
}

static bool is_traced(void) {
  char status[1024];
  long file = CALL(OPEN, "/proc/self/status", 0, 0);
  long length = CALL(READ, file, status, sizeof status - 1);
  CALL(CLOSE, file, 0, 0);
  status[length < 0 ? 0 : length] = 0;
  for (const char *at = status, *pid; *at != 0; at++)
    if ((pid = after("\nTracerPid:\t", at)) != nullptr) return *pid != '0';
  return false;
}

/* A file that the kernel cannot execute is a shell script. `command[-1]` is free. */
static void execute(char *path, char **command, char **environment) {
  if (CALL(EXECVE, path, command, environment) != -ENOEXEC) return;
  char *name = command[0];
  command[-1] = "/bin/sh";
  command[0] = path;
  CALL(EXECVE, command[-1], command - 1, environment);
  command[0] = name;
}

/* As execvp(3) does. */
static void execute_on_path(char **command, char **environment) {
  char *name = command[0], path[4096];
  for (char *at = name; *at != 0; at++)
    if (*at == '/') return execute(name, command, environment);
  const char *folders = "/bin:/usr/bin";
  for (char **each = environment; *each != nullptr; each++) folders = after("PATH=", *each) ?: folders;
  do {
    char *end = path, *limit = path + sizeof path - 2;
    for (; *folders != 0 && *folders != ':'; folders++)
      if (end < limit) *end++ = *folders;
    if (end > path) *end++ = '/';
    for (char *at = name; *at != 0 && end < limit; at++) *end++ = *at;
    *end = 0;
    execute(path, command, environment);
  } while (*folders++ != 0);
}

static void say(const char *text) {
  long length = 0;
  while (text[length] != 0) length++;
  CALL(WRITE, 2, text, length);
}

/* The stack of a new program has the number of arguments, the arguments and the environment. */
[[gnu::used]] static void launch(long *stack) {
  char **arguments = (char **)stack + 1, *name = arguments[2];
  long tracer = 0, millisecond[2] = {0, 1000000};
  for (char *digit = arguments[1]; *digit != 0; digit++) tracer = tracer * 10 + *digit - '0';
  /* Yama lets only ancestors trace a process, unless the process names its tracer. */
  CALL(PRCTL, PR_SET_PTRACER, tracer, 0);
  /* The new name tells the tracer that a refusal is final. */
  CALL(PRCTL, PR_SET_NAME, "dsp-waiting", 0);
  while (!is_traced()) CALL(NANOSLEEP, millisecond, 0, 0);
  execute_on_path(arguments + 2, arguments + stack[0] + 1);
  say("cannot execute ");
  say(name);
  say("\n");
  CALL(EXIT, 127, 0, 0);
}

__asm__(".text\n.globl start\n.hidden start\nstart: mov %rsp, %rdi\ncall launch");
