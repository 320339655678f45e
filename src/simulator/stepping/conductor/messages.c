/* The channel to dsp: two named pipes, because Node.js can block only on files that it opens. */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "conductor.h"

static int requests, replies;

struct buffer {
  char *bytes;
  size_t length, capacity;
};
static struct buffer input, output;

static void reserve(struct buffer *buffer, size_t capacity) {
  if (capacity <= buffer->capacity) return;
  buffer->capacity = 2 * capacity;
  buffer->bytes = resize(buffer->bytes, buffer->capacity);
}

/* Opened for both directions, so that the call does not wait for dsp. */
static int make_pipe(const char *name) {
  int fd = mkfifo(name, 0600) == 0 ? open(name, O_RDWR | O_NONBLOCK | O_CLOEXEC) : -1;
  if (fd < 0) fail("mkfifo");
  return fd;
}

void open_channel(void) {
  requests = make_pipe("requests");
  replies = make_pipe("replies");
  puts("ready");
  fflush(stdout);
}

static void wait_for(int fd, short events) {
  struct pollfd watched[] = {{.fd = fd, .events = events}, {.fd = STDIN_FILENO, .events = POLLIN}};
  if (poll(watched, 2, -1) > 0 && watched[1].revents != 0) finish();
}

/* dsp sends one request at a time, so a read cannot take a part of the next. */
static void read_at_least(size_t length) {
  reserve(&input, length + 65536);
  while (input.length < length) {
    wait_for(requests, POLLIN);
    ssize_t count = read(requests, input.bytes + input.length, input.capacity - input.length);
    if (count > 0) input.length += count;
  }
}

const char *read_request(struct request *request) {
  input.length = 0;
  read_at_least(sizeof *request);
  memcpy(request, input.bytes, sizeof *request);
  read_at_least(sizeof *request + request->length);
  return input.bytes + sizeof *request;
}

void emit(enum event_kind kind, double value, const void *bytes, size_t length) {
  struct event event = {kind, length, value};
  reserve(&output, output.length + sizeof event + length);
  memcpy(output.bytes + output.length, &event, sizeof event);
  if (length > 0) memcpy(output.bytes + output.length + sizeof event, bytes, length);
  output.length += sizeof event + length;
}

void send_reply(microseconds deadline) {
  emit(IDLE, deadline == NEVER ? -1 : deadline, NULL, 0);
  for (size_t sent = 0; sent < output.length;) {
    ssize_t count = write(replies, output.bytes + sent, output.length - sent);
    if (count >= 0) sent += count;
    else if (errno == EAGAIN) wait_for(replies, POLLOUT);
    else fail("write");
  }
  output.length = 0;
}
