/* Detects a task that will not end its turn. A busy host does not count against it. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "conductor.h"

double busy_seconds_max;

enum { SLEEPING_LOOKS_MAX = 2000 / WATCH_INTERVAL_MS };

static void read_task_file(const struct task *task, const char *name, char *text, size_t size) {
  char path[100];
  pid_t tid = task->real_tid == 0 ? task->real_pid : task->real_tid;
  snprintf(path, sizeof path, "/proc/%d/task/%d/%s", task->real_pid, tid, name);
  FILE *file = fopen(path, "re");
  size_t length = file == NULL ? 0 : fread(text, 1, size - 1, file);
  text[length] = '\0';
  if (file != NULL) fclose(file);
}

/* A task that waits for the disk is in state D, and does not count. */
static bool is_sleeping(const struct task *task) {
  char status[512];
  read_task_file(task, "stat", status, sizeof status);
  const char *after_name = strrchr(status, ')');
  return after_name != NULL && after_name[2] == 'S';
}

static double cpu_seconds(const struct task *task) {
  clockid_t clock;
  struct timespec used = {0};
  if (clock_getcpuclockid(task->real_pid, &clock) == 0) clock_gettime(clock, &used);
  return used.tv_sec + used.tv_nsec / 1e9;
}

static void report_wait(const struct task *task) {
  char call[32], text[100];
  int number;
  read_task_file(task, "syscall", call, sizeof call);
  if (sscanf(call, "%d", &number) == 1)
    snprintf(text, sizeof text, "waits in system call %d", number);
  else snprintf(text, sizeof text, "waits in a call");
  emit(REFUSED, 0, text, strlen(text));
}

bool is_stuck(const struct task *task, struct watch *watch) {
  double used = cpu_seconds(task);
  if (watch->looks++ == 0) watch->first_cpu_seconds = used;
  watch->sleeping_looks = is_sleeping(task) ? watch->sleeping_looks + 1 : 0;
  if (watch->sleeping_looks >= SLEEPING_LOOKS_MAX) report_wait(task);
  else if (used - watch->first_cpu_seconds >= busy_seconds_max) emit(BUSY, 0, NULL, 0);
  else return false;
  return true;
}
