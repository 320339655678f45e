/* The conductor's ends of the server's connections. */
#include <errno.h>
#include <linux/sockios.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <unistd.h>

#include "conductor.h"

struct connection {
  uint32_t number;
  int fd;
  /* The task that has read from it last, and its process. Servers do not pass sockets on. */
  struct task *reader;
  int process;
  /* Input for which the socket had no room yet, and the END or CLOSE that follows it. */
  char *queued;
  size_t length, written;
  bool is_ending, is_closing;
  bool has_output;
};

/* In the order of their opening. */
static struct connection *connections;
static size_t count;
static int outputs = -1;

/* From this size on, a server may wait for room although none of its writes has failed. */
enum { LARGE_OUTPUT_BYTES = 16384 };

static struct connection *find(uint32_t number) {
  for (size_t i = 0; i < count; i++)
    if (connections[i].number == number) return &connections[i];
  return NULL;
}

static void forget(struct connection *connection) {
  epoll_ctl(outputs, EPOLL_CTL_DEL, connection->fd, NULL);
  close(connection->fd);
  free(connection->queued);
  memmove(connection, connection + 1, (connections + --count - connection) * sizeof *connection);
}

void forget_connections(void) {
  while (count > 0) forget(&connections[count - 1]);
}

void open_connection(const struct request *request) {
  if (outputs < 0) outputs = epoll_create1(EPOLL_CLOEXEC);
  struct client_name name = {.family = AF_UNIX};
  name.address = (struct sockaddr_in){AF_INET, htons(request->client_port), request->address, {0}};
  if (getrandom(&name.unique, sizeof name.unique, 0) < 0) fail("getrandom");
  struct sockaddr_un server = {.sun_family = AF_UNIX};
  snprintf(server.sun_path, sizeof server.sun_path, PORT_PATH, (uint16_t)request->argument);
  int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (fd < 0 || bind(fd, (struct sockaddr *)&name, sizeof name) != 0) fail("socket");
  if (connect(fd, (struct sockaddr *)&server, sizeof server) != 0) {
    close(fd);
    return emit(CLOSED, request->connection, NULL, 0);
  }
  struct epoll_event readable = {.events = EPOLLIN, .data.u32 = request->connection};
  if (epoll_ctl(outputs, EPOLL_CTL_ADD, fd, &readable) != 0) fail("epoll_ctl");
  connections = resize(connections, ++count * sizeof *connections);
  connections[count - 1] = (struct connection){.number = request->connection, .fd = fd};
  wake_pollers(FIRST_VIRTUAL_ID);
}

static bool has_unread_input(int fd) {
  int bytes = 0;
  return ioctl(fd, SIOCOUTQ, &bytes) != 0 || bytes > 0;
}

static bool is_polling(const struct task *task) {
  return task != NULL && task->is_polling && (task->state == PARKED || task->state == READY);
}

/* True if the input is read, or the server has ended. */
static bool offer_input(struct connection *connection, struct task *task) {
  if (!is_polling(task)) return false;
  int process = task->process;
  if (connection->process != ALL_PROCESSES && process != connection->process) return false;
  give_turn(task);
  if (count == 0) return true;
  if (has_unread_input(connection->fd)) return false;
  connection->reader = task;
  connection->process = process;
  return true;
}

static struct task *newest_task(void) {
  struct task *newest = NULL;
  FOR_EACH_TASK(task) if (is_polling(task) && (!newest || task->id > newest->id)) newest = task;
  return newest;
}

/* Which task polls which socket is not known. Asking the likeliest first saves most turns. */
static void wake_reader(struct connection *connection) {
  struct task *likeliest = connection->reader == NULL ? newest_task() : connection->reader;
  if (offer_input(connection, likeliest)) return;
  FOR_EACH_TASK(task) if (task != likeliest && offer_input(connection, task)) return;
}

/* True if the server has got anything new. */
static bool write_input(struct connection *connection) {
  size_t left = connection->length - connection->written;
  if (left > 0) {
    ssize_t written = write(connection->fd, connection->queued + connection->written, left);
    if (written < 0 && errno == EAGAIN) return false;
    connection->written += written < 0 ? left : (size_t)written;
    if (connection->written == connection->length) connection->written = connection->length = 0;
    wake_reader(connection);
    return true;
  }
  if (!connection->is_closing && !connection->is_ending) return false;
  wake_pollers(connection->process);
  connection->is_ending = false;
  if (connection->is_closing) forget(connection);
  else shutdown(connection->fd, SHUT_WR);
  return true;
}

void queue_input(const struct request *request, const char *bytes) {
  struct connection *connection = find(request->connection);
  if (connection == NULL) return;
  if (request->kind == END) connection->is_ending = true;
  if (request->kind == CLOSE) connection->is_closing = true;
  if (request->length > 0) {
    connection->queued = resize(connection->queued, connection->length + request->length);
    memcpy(connection->queued + connection->length, bytes, request->length);
    connection->length += request->length;
  }
  write_input(connection);
}

/* Returns the number of bytes, or -1 if the server has closed the connection. */
static ssize_t read_output(const struct connection *connection) {
  static char bytes[262144];
  ssize_t length = read(connection->fd, bytes, sizeof bytes);
  if (length > 0) emit(SENT, connection->number, bytes, length);
  if (length > 0 || (length < 0 && errno == EAGAIN)) return length > 0 ? length : 0;
  emit(CLOSED, connection->number, NULL, 0);
  return -1;
}

/* The kernel's order of events is not used, because it may differ between runs. */
static bool mark_outputs(void) {
  static struct epoll_event events[TASKS_MAX];
  int ready = count == 0 ? 0 : epoll_wait(outputs, events, TASKS_MAX, 0);
  for (int i = 0; i < ready; i++) find(events[i].data.u32)->has_output = true;
  return ready > 0;
}

static size_t read_outputs(void) {
  size_t total = 0;
  while (mark_outputs())
    for (size_t i = 0; i < count;) {
      ssize_t length = connections[i].has_output ? read_output(&connections[i]) : 0;
      connections[i].has_output = false;
      if (length < 0) forget(&connections[i]);
      else {
        total += length;
        i++;
      }
    }
  return total;
}

bool exchange_bytes(void) {
  size_t total = read_outputs();
  bool has_made_room = total >= LARGE_OUTPUT_BYTES || (total > 0 && shared->has_full_socket);
  shared->has_full_socket = false;
  if (shared->tasks[0].is_reaped) return false;
  if (has_made_room) wake_pollers(ALL_PROCESSES);
  for (size_t i = 0; i < count; i++)
    if (write_input(&connections[i])) return true;
  return has_made_room;
}
