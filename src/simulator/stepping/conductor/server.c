/* The life of the server: its start, its output and its end. */
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "conductor.h"

struct shared *shared;
static char **command;
static const char *library;
static int log_fd;
static off_t log_reported;

/* The server inherits the descriptor under this number. */
static int keep_as(int number, int fd, const char *call) {
  if (fd < 0) fail(call);
  if (fd != number && (dup2(fd, number) < 0 || close(fd) != 0)) fail("dup2");
  return number;
}

void configure_server(char **server_command, const char *library_path) {
  command = server_command;
  library = library_path;
  keep_as(FOLDER_FD, open(".", O_RDONLY | O_DIRECTORY), "open");
  turn_ended_fd = keep_as(TURN_ENDED_FD, eventfd(0, EFD_NONBLOCK), "eventfd");
  keep_as(SHARED_FD, memfd_create("tasks", 0), "memfd_create");
  if (ftruncate(SHARED_FD, sizeof *shared) != 0) fail("ftruncate");
  void *mapped = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, SHARED_FD, 0);
  if (mapped == MAP_FAILED) fail("mmap");
  shared = mapped;
  log_fd = open("log", O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  if (log_fd < 0) fail("open");
  /* LD_PRELOAD cannot name a path with a space or a colon. */
  if (symlink(library, "library.so") != 0) fail("symlink");
}

[[noreturn]] static void become_server(void) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  signal(SIGPIPE, SIG_DFL);
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  /* MariaDB's RAND() depends on an address. Containers may forbid this call. */
  personality(ADDR_NO_RANDOMIZE);
  dup2(open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
  dup2(log_fd, STDOUT_FILENO);
  dup2(log_fd, STDERR_FILENO);
  setenv("LD_PRELOAD", "./library.so", 1);
  setenv("DSP_STEPPED", "1", 1);
  execv(command[0], command);
  perror(command[0]);
  _exit(127);
}

void start_server(uint32_t seed, struct in_addr address) {
  kill_server();
  memset(shared, 0, offsetof(struct shared, tasks));
  shared->random = seed;
  shared->address = address;
  shared->last_id = FIRST_VIRTUAL_ID;
  shared->task_count = 1;
  struct task *first = &shared->tasks[0];
  *first = (struct task){.state = READY, .parent = 1, .deadline = NEVER, .alarm = NEVER};
  first->id = first->process = FIRST_VIRTUAL_ID;
  pid_t pid = fork();
  if (pid < 0) fail("fork");
  if (pid == 0) become_server();
  first->real_pid = pid;
}

void signal_server(int number) {
  if (shared->task_count == 0) return;
  kill(shared->tasks[0].real_pid, number);
  wake_process(FIRST_VIRTUAL_ID);
}

void kill_server(void) {
  if (shared == NULL || shared->task_count == 0) return;
  FOR_EACH_TASK(task) {
    bool is_process = task->state != FREE && task->id == task->process;
    if (is_process && !task->is_reaped && task->real_pid > 0) kill(task->real_pid, SIGKILL);
  }
  while (wait(NULL) > 0) continue;
  forget_tasks();
  forget_connections();
}

void report_exit(void) {
  int status = 0;
  waitpid(shared->tasks[0].real_pid, &status, 0);
  shared->tasks[0].is_reaped = true;
  exchange_bytes();
  kill_server();
  report_log();
  if (WIFSIGNALED(status)) emit(KILLED, WTERMSIG(status), NULL, 0);
  else emit(EXITED, WEXITSTATUS(status), NULL, 0);
}

void report_log(void) {
  static char bytes[65536];
  for (ssize_t count; (count = pread(log_fd, bytes, sizeof bytes, log_reported)) > 0;) {
    emit(LOGGED, 0, bytes, count);
    log_reported += count;
  }
}
