// An LD_PRELOAD library that shifts the wall clock, and adds a delay to each flush. The variable MACHINE_SETTINGS names a
// file with a `struct Settings`. The file is mapped into memory, so a change applies to running processes at once.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

struct Settings {
  int32_t clock_offset_seconds;
  int32_t flush_delay_ms;
  int32_t delays_only_increments;
};

static int clock_from_kernel(clockid_t clock, struct timespec *result) {
  return syscall(SYS_clock_gettime, clock, result);
}

// The memory allocator reads the clock before this library's constructor has run, so both variables need a default.
static const volatile struct Settings *settings = &(struct Settings){0};
static int (*read_clock)(clockid_t, struct timespec *) = clock_from_kernel;

__attribute__((constructor)) static void map_settings(void) {
  const char *path = getenv("MACHINE_SETTINGS");
  int file = path ? open(path, O_RDONLY) : -1;
  void *mapped = mmap(NULL, sizeof *settings, PROT_READ, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED) {
    perror("MACHINE_SETTINGS");
    _exit(1);
  }
  close(file);
  settings = mapped;
  read_clock = dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec *result) {
  if (read_clock(clock, result) != 0) return -1;
  if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE) result->tv_sec += settings->clock_offset_seconds;
  return 0;
}

int gettimeofday(struct timeval *result, void *zone) {
  struct timespec now;
  if (clock_gettime(CLOCK_REALTIME, &now) != 0) return -1;
  TIMESPEC_TO_TIMEVAL(result, &now);
  return zone ? syscall(SYS_gettimeofday, NULL, zone) : 0;
}

time_t time(time_t *result) {
  struct timeval now;
  if (gettimeofday(&now, NULL) != 0) return -1;
  if (result) *result = now.tv_sec;
  return now.tv_sec;
}

static int is_increment(int file) {
  char link[32], path[4096] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  return readlink(link, path, sizeof path - 1) > 0 && strstr(path, ".incr.aof");
}

static void delay_flush(int file) {
  if (settings->delays_only_increments && !is_increment(file)) return;
  if (settings->flush_delay_ms > 0) usleep(1000 * settings->flush_delay_ms);
}

int fsync(int file) {
  delay_flush(file);
  return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  delay_flush(file);
  return syscall(SYS_fdatasync, file);
}

// The agent flushes by writing to a file that it has opened with O_DSYNC.
ssize_t pwrite64(int file, const void *buffer, size_t length, off64_t offset) {
  if (fcntl(file, F_GETFL) & O_DSYNC) delay_flush(file);
  return syscall(SYS_pwrite64, file, buffer, length, offset);
}

ssize_t pwrite(int, const void *, size_t, off_t) __attribute__((alias("pwrite64")));
