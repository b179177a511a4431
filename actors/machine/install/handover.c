#include "actors/machine/install/handover.h"
#include "actors/machine/install/versions.h"
#include "actors/shared/bundle/bundle.h"
#include "actors/shared/bundle/single_file.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#define REQUEST_FILE "%s/upgrade" // the name of a version, and then a line for each note
#define SERVES_NOTE  "\nserves"
#define FAULT_NOTE   "\nfault "
enum { WORDS_BYTES_MAX = 4 << 20, NOTES_BYTES = 1024 };

static char accepted[SINGLE_FILE_WORD_MAX];

err_t handover_request(const char *run, const char *name, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf(REQUEST_FILE, run);
    return fs_replace_unsynced(path, name, strlen(name), 0644, why);
}

static bool read_request(const char *run, char name[static SINGLE_FILE_WORD_MAX]) {
    CLEANUP(free_charp) char *path = str_printf(REQUEST_FILE, run);
    (void)fs_read_start(path, name, SINGLE_FILE_WORD_MAX);
    name[strcspn(name, "\n")] = 0;
    return single_file_is_name(name);
}

bool handover_is_requested(const char *run, const char *name) {
    char requested[SINGLE_FILE_WORD_MAX];
    return read_request(run, requested) && (!name || streq(requested, name));
}

bool handover_withdraw(const char *run) {
    CLEANUP(free_charp) char *path = str_printf(REQUEST_FILE, run);
    return !unlink(path);
}

handover_notes_t handover_read_notes(arena_t *arena, const char *run) {
    char notes[NOTES_BYTES];
    (void)fs_read_start(arena_printf(arena, REQUEST_FILE, run), notes, sizeof notes);
    const char *fault = strstr(notes, FAULT_NOTE);
    if (fault) fault += strlen(FAULT_NOTE);
    return (handover_notes_t){.serves = strstr(notes, SERVES_NOTE) != NULL,
                              .fault =
                                  fault ? arena_strndup(arena, fault, strcspn(fault, "\n")) : NULL};
}

static void add_note(const char *run, const char *note) {
    if (!handover_is_requested(run, versions_own())) return;
    CLEANUP(free_charp) char *path = str_printf(REQUEST_FILE, run);
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
    if (fd >= 0) (void)!write(fd, note, strlen(note));
}

void handover_note_serving(const char *run) { add_note(run, SERVES_NOTE); }

void handover_note_fault(const char *run, const char *process, const char *how) {
    CLEANUP(free_charp) char *note = str_printf(FAULT_NOTE "process %s: %s", process, how);
    add_note(run, note);
}

void handover_note_given_up(const char *run) { add_note(run, FAULT_NOTE "it was given up"); }

bool handover_accept(const char *run) {
    if (!bundle_base() || !read_request(run, accepted)) *accepted = 0;
    if (*accepted) log_info("troupe", "restarting with the version %s", accepted);
    return *accepted;
}

void handover_cancel(const char *run) {
    *accepted = 0;
    (void)handover_withdraw(run);
}

const char **handover_read_words(arena_t *arena, pid_t pid, const char *file) {
    text_t all = {.arena = arena};
    size_t len = 0;
    (void)!fs_read(arena_printf(arena, "/proc/%d/%s", (int)pid, file), WORDS_BYTES_MAX, &all, NULL);
    for (size_t i = 0; i < all.len; i++) len += !all.at[i];
    const char **words = ARENA_ARRAY(arena, const char *, len + 1), *at = all.at;
    for (size_t i = 0; i < len; i++, at += strlen(at) + 1) words[i] = at;
    words[len] = NULL;
    return words;
}

bool handover_has_status_fd(const char *const *argv) {
    while (*argv && !streq(*argv, "--status-fd=3")) argv++;
    return *argv;
}

// /proc has the environment of the start, with the variables of systemd that were unset since.
err_t handover_finish(why_t *why) {
    if (!*accepted) return ERR_OK;
    CLEANUP(arena_done) arena_t arena = {0};
    const char *program = arena_printf(&arena, "%s/%s/bin/troupe", bundle_base(), accepted);
    const char **argv = handover_read_words(&arena, getpid(), "cmdline");
    if (handover_has_status_fd(argv)) { // the command that waited for the start is gone
        int null = open("/dev/null", O_WRONLY | O_CLOEXEC);
        (void)dup2(null, HANDOVER_STATUS_FD);
        (void)fcntl(HANDOVER_STATUS_FD, F_SETFD, 0);
    }
    fflush(stdout);
    execve(program, (char *const *)(const void *)argv,
           (char *const *)(const void *)handover_read_words(&arena, getpid(), "environ"));
    return why_errno(why, errno, "%s", program);
}
