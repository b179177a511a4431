// hold_open - blocks every process that opens a folder, until this program is ended.
//
//     hold_open FOLDER READY-FILE HELD-FILE
//
// READY-FILE is created when the folder is watched, HELD-FILE when the first process is blocked.
#include <err.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/fanotify.h>
#include <unistd.h>

int main(int argc, char **argv) {
    if (argc != 4) errx(2, "usage: hold_open FOLDER READY-FILE HELD-FILE");
    struct pollfd events = {fanotify_init(FAN_CLASS_CONTENT, O_RDONLY), POLLIN, 0};
    if (events.fd < 0 ||
        fanotify_mark(events.fd, FAN_MARK_ADD, FAN_OPEN_PERM | FAN_ONDIR, AT_FDCWD, argv[1]))
        err(1, "watch %s", argv[1]);
    if (creat(argv[2], 0644) < 0) err(1, "%s", argv[2]);
    if (poll(&events, 1, -1) < 0 || creat(argv[3], 0644) < 0) err(1, "%s", argv[3]);
    pause();
}
