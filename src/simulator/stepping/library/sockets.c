/*
 * TCP. The server believes that it has TCP sockets, so its rules for hosts and passwords apply.
 * They are Unix sockets to the conductor, which deliver at once and have no timers.
 */
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

#include "library.h"

static bool is_unix_socket(int fd) {
  int domain = 0;
  getsockopt(fd, SOL_SOCKET, SO_DOMAIN, &domain, &(socklen_t){sizeof domain});
  return domain == AF_UNIX;
}

REPLACES int socket(int domain, int type, int protocol) {
  bool is_stream = (type & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) == SOCK_STREAM;
  if (self != NULL && is_stream && domain == AF_INET6) return fail_with(EAFNOSUPPORT);
  if (self != NULL && is_stream && domain == AF_INET) return REAL(socket)(AF_UNIX, type, 0);
  return REAL(socket)(domain, type, protocol);
}

REPLACES int bind(int fd, __CONST_SOCKADDR_ARG address, socklen_t length) {
  if (self == NULL || address.__sockaddr__->sa_family != AF_INET || !is_unix_socket(fd))
    return REAL(bind)(fd, address, length);
  struct sockaddr_un path = {.sun_family = AF_UNIX};
  uint16_t port = ntohs(address.__sockaddr_in__->sin_port);
  snprintf(path.sun_path, sizeof path.sun_path, PORT_PATH, port);
  unlink(path.sun_path);
  return REAL(bind)(fd, (struct sockaddr *)&path, sizeof path);
}

/* 0 for a socket that does not stand for a TCP port. */
static uint16_t port_of(int fd) {
  struct sockaddr_un path = {0};
  uint16_t port = 0;
  REAL(getsockname)(fd, (struct sockaddr *)&path, &(socklen_t){sizeof path - 1});
  if (path.sun_family == AF_UNIX) sscanf(path.sun_path, PORT_PATH, &port);
  return port;
}

REPLACES int listen(int fd, int backlog) {
  int result = REAL(listen)(fd, backlog);
  if (self == NULL || result != 0 || port_of(fd) == 0) return result;
  shared->new_port = port_of(fd);
  /* The conductor takes one port at the end of each turn. */
  park(deadline_after(0), FOR_TIME);
  return 0;
}

static int give_address(struct sockaddr_in address, struct sockaddr *result, socklen_t *length) {
  memcpy(result, &address, *length < sizeof address ? *length : sizeof address);
  *length = sizeof address;
  return 0;
}

REPLACES int getsockname(int fd, __SOCKADDR_ARG result, socklen_t *restrict length) {
  uint16_t port = self == NULL ? 0 : port_of(fd);
  if (port == 0) return REAL(getsockname)(fd, result, length);
  struct sockaddr_in own = {AF_INET, htons(port), shared->address, {0}};
  return give_address(own, result.__sockaddr__, length);
}

REPLACES int getpeername(int fd, __SOCKADDR_ARG result, socklen_t *restrict length) {
  if (self == NULL || port_of(fd) == 0) return REAL(getpeername)(fd, result, length);
  struct client_name name = {0};
  if (REAL(getpeername)(fd, (struct sockaddr *)&name, &(socklen_t){sizeof name}) != 0) return -1;
  return give_address(name.address, result.__sockaddr__, length);
}

/* Waits as a blocking call would. False if a signal handler has run. */
static bool await_descriptor(int fd, short events) {
  if (fcntl(fd, F_GETFL) & O_NONBLOCK) return true;
  return poll(&(struct pollfd){.fd = fd, .events = events}, 1, -1) > 0;
}

REPLACES int accept4(int fd, __SOCKADDR_ARG client, socklen_t *restrict length, int flags) {
  if (self == NULL) return REAL(accept4)(fd, client, length, flags);
  if (!await_descriptor(fd, POLLIN)) return -1;
  int accepted = REAL(accept4)(fd, (struct sockaddr *)NULL, NULL, flags);
  if (accepted >= 0 && client.__sockaddr__ != NULL) getpeername(accepted, client, length);
  return accepted;
}

REPLACES int accept(int fd, __SOCKADDR_ARG client, socklen_t *restrict length) {
  return accept4(fd, client, length, 0);
}

REPLACES int setsockopt(int fd, int level, int name, const void *value, socklen_t length) {
  if (self != NULL && level != SOL_SOCKET && is_unix_socket(fd)) return 0;
  return REAL(setsockopt)(fd, level, name, value, length);
}

REPLACES int connect(int fd, __CONST_SOCKADDR_ARG address, socklen_t length) {
  if (self != NULL && address.__sockaddr__->sa_family == AF_INET && is_unix_socket(fd))
    refuse("connects to another server");
  return REAL(connect)(fd, address, length);
}

REPLACES int getaddrinfo(const char *restrict host, const char *restrict service,
                         const struct addrinfo *restrict hints, struct addrinfo **restrict result) {
  bool is_name = host != NULL && host[strspn(host, "0123456789.")] != '\0' && !strchr(host, ':');
  if (self != NULL && is_name && strcmp(host, "localhost") != 0)
    refuse("connects to another server, %s", host);
  return REAL(getaddrinfo)(host, service, hints, result);
}

static bool must_wait(ssize_t result, int fd, int flags) {
  if (result >= 0 || errno != EAGAIN || flags & MSG_DONTWAIT) return false;
  return !(fcntl(fd, F_GETFL) & O_NONBLOCK);
}

REPLACES ssize_t recv(int fd, void *bytes, size_t length, int flags) {
  if (self == NULL) return REAL(recv)(fd, bytes, length, flags);
  ssize_t result;
  do result = REAL(recv)(fd, bytes, length, flags | MSG_DONTWAIT);
  while (must_wait(result, fd, flags) && park(NEVER, FOR_DESCRIPTORS));
  return result;
}

/* The conductor must wake a writer whose socket was full, once it has emptied the socket. */
static ssize_t note_written(ssize_t written, size_t length) {
  if (self != NULL && written != (ssize_t)length) shared->has_full_socket = true;
  return written;
}

REPLACES ssize_t send(int fd, const void *bytes, size_t length, int flags) {
  if (self == NULL) return REAL(send)(fd, bytes, length, flags);
  ssize_t result;
  do result = note_written(REAL(send)(fd, bytes, length, flags | MSG_DONTWAIT), length);
  while (must_wait(result, fd, flags) && park(NEVER, FOR_DESCRIPTORS));
  return result;
}

REPLACES ssize_t write(int fd, const void *bytes, size_t length) {
  /* One thread wakes another with one byte to a pipe, or with eight to an eventfd. */
  if (self != NULL && (length == 1 || length == 8)) wake_pollers(self->process);
  return note_written(REAL(write)(fd, bytes, length), length);
}

REPLACES ssize_t writev(int fd, const struct iovec *parts, int count) {
  size_t length = 0;
  for (int i = 0; i < count; i++) length += parts[i].iov_len;
  return note_written(REAL(writev)(fd, parts, count), length);
}
