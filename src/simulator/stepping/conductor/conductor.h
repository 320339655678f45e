/*
 * The conductor: the process between dsp and one server. For each request of dsp it gives the
 * server's tasks turns until all wait again, and reports what they have sent. conductor.ts is the
 * other side of these messages.
 */
#pragma once
#include <stddef.h>

#include "../shared.h"

enum request_kind { START, KILL, SIGNAL, ADVANCE, OPEN, DATA, END, CLOSE };

/* A header; `length` bytes follow it. */
struct request {
  uint32_t kind, connection;
  uint32_t argument; /* START: the seed. SIGNAL: its number. OPEN: the server's port. */
  uint32_t length;
  uint32_t chance;         /* decides the order of tasks that are ready together */
  uint32_t client_port;    /* OPEN */
  struct in_addr address;  /* START: the server's. OPEN: the client's. */
  uint32_t padding;
  double wall, monotonic;
};

/* Every reply ends with IDLE, whose value is the next deadline, or -1. */
enum event_kind { IDLE, LISTENING, SENT, CLOSED, LOGGED, EXITED, KILLED, REFUSED, BUSY };

struct event {
  uint32_t kind, length;
  double value;
};

/* messages.c */
void open_channel(void);
/* The payload is valid until the next call. */
const char *read_request(struct request *request);
void emit(enum event_kind kind, double value, const void *bytes, size_t length);
void send_reply(microseconds deadline);

/* server.c */
void configure_server(char **command, const char *library);
void start_server(uint32_t seed, struct in_addr address);
void signal_server(int number);
/* Kills and reaps all its processes. */
void kill_server(void);
/* Reports how the first process has ended, and kills the others. */
void report_exit(void);
void report_log(void);

/* scheduler.c */
extern int turn_ended_fd;
void set_clocks(const struct request *request);
void give_turn(struct task *task);
void run_ready_tasks(void);
microseconds next_deadline(void);
void forget_tasks(void);

/* connections.c */
void open_connection(const struct request *request);
void queue_input(const struct request *request, const char *bytes);
/* Moves bytes in both directions. True if the server may have more to do. */
bool exchange_bytes(void);
void forget_connections(void);

/* watchdog.c */
enum { WATCH_INTERVAL_MS = 100 };
extern double busy_seconds_max;
struct watch {
  double first_cpu_seconds;
  int looks, sleeping_looks;
};
/* Called at each interval of a long turn. Reports a task that will not end its turn. */
bool is_stuck(const struct task *task, struct watch *watch);

/* main.c. Both end the server and remove its folder. */
[[noreturn]] void finish(void);
[[noreturn]] void fail(const char *call);
void *resize(void *memory, size_t bytes);
