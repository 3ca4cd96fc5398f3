/* A library for LD_PRELOAD. Each fsync waits 8 s, but only while the file exists that $SLOW_FSYNC_WHILE names. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <unistd.h>

static int call_late(const char *function, int fd) {
    for (int i = 0; i < 80 && access(getenv("SLOW_FSYNC_WHILE"), F_OK) == 0; i++) {
        usleep(100000);
    }
    return ((int (*)(int)) dlsym(RTLD_NEXT, function))(fd);
}

int fsync(int fd) { return call_late("fsync", fd); }

int fdatasync(int fd) { return call_late("fdatasync", fd); }
