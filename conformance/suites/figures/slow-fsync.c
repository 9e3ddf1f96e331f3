/* For LD_PRELOAD: each fsync first waits for as many seconds as the file /run/slow-fsync has bytes. */
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

int fsync(int descriptor) {
  struct stat knob;
  for (int tenths = 0; stat("/run/slow-fsync", &knob) == 0 && tenths < 10 * knob.st_size; tenths++) usleep(100000);
  return syscall(SYS_fsync, descriptor);
}

int fdatasync(int descriptor) { return fsync(descriptor); }
