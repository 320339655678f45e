/* Syncs, which only cost time here, and System V shared memory, which would outlive a kill. */
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <unistd.h>

#include "library.h"

REPLACES int fsync(int fd) { return 0; }
REPLACES int fdatasync(int fd) { return 0; }
REPLACES int syncfs(int fd) { return 0; }
REPLACES int sync_file_range(int fd, off64_t offset, off64_t length, unsigned flags) { return 0; }

/*
 * PostgreSQL creates one small segment, which its children inherit, to detect survivors of an
 * earlier server. There are none here, so anonymous memory serves.
 */
enum { SEGMENT_ID = 1 };
static size_t segment_bytes;

REPLACES int shmget(key_t key, size_t bytes, int flags) {
  if (self == NULL) return REAL(shmget)(key, bytes, flags);
  if (!(flags & IPC_CREAT)) return fail_with(ENOENT);
  if (segment_bytes != 0) refuse("needs more than one System V shared memory segment");
  segment_bytes = bytes;
  return SEGMENT_ID;
}

REPLACES void *shmat(int id, const void *address, int flags) {
  if (self == NULL) return REAL(shmat)(id, address, flags);
  return mmap(NULL, segment_bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
}

REPLACES int shmdt(const void *address) {
  return self == NULL ? REAL(shmdt)(address) : munmap((void *)address, segment_bytes);
}

REPLACES int shmctl(int id, int command, struct shmid_ds *status) {
  if (self == NULL) return REAL(shmctl)(id, command, status);
  if (command != IPC_RMID) return fail_with(EINVAL);
  segment_bytes = 0;
  return 0;
}
