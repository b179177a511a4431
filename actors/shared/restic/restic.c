#include "actors/shared/restic/restic.h"
#include "actors/shared/operations/node_step.h"
#include "actors/shared/restic/restic_program.h"
#include "actors/shared/restic/restic_ssh.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "runtime/format/human_bytes.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <poll.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum {
    STALL_MS = 5 * 60 * 1000,
    STALL_BYTES = 64 << 10, // retries of a request read less
    PROGRESS_MS = 5 * 1000,
    POLL_MS = 200,
    ERRORS_MAX_BYTES = 4 << 20,
    WARNINGS_SHOWN_MAX = 5,
    NICENESS = 10,
    IO_PRIORITY_LOW = 2 << 13 | 7, // the last level of the class "best effort"
    EXIT_INCOMPLETE = 3,
    EXIT_NO_REPOSITORY = 10,
};

#define UNKNOWN_CA "certificate signed by unknown authority"

typedef VEC(const char *) restic_strings_t;

// If two names are equal, the first one stays.
static void drop_repeated(arena_t *arena, restic_strings_t *all) {
    CLEANUP(map_done) map_t names = {0};
    size_t len = all->len;
    all->len = 0;
    for (size_t i = 0; i < len; i++)
        if (!map_put(&names, arena_strndup(arena, all->at[i], strcspn(all->at[i], "=")), all))
            all->at[all->len++] = all->at[i];
}

static restic_strings_t environment_of(const restic_t *r) {
    static const char *const own[] = {"RESTIC_PASSWORD_FILE=",
                                      "RESTIC_PASSWORD_COMMAND=",
                                      "RESTIC_REPOSITORY_FILE=",
                                      "RESTIC_PROGRESS_FPS=0.2",
                                      "RESTIC_HOST=",
                                      "TZ=UTC"};
    static const char *const defaults[] = {"GOMEMLIMIT=256MiB", "GOGC=50", "GOMAXPROCS=2"};
    restic_strings_t all = {0};
    vec_push(&all, arena_printf(r->arena, "RESTIC_REPOSITORY=%s", r->repository));
    vec_push(&all, arena_printf(r->arena, "RESTIC_PASSWORD=%s", r->password));
    vec_push(&all, arena_printf(r->arena, "RESTIC_CACHE_DIR=%s/" RESTIC_CACHE, r->data_dir));
    vec_push(&all, arena_printf(r->arena, "TMPDIR=%s/" RESTIC_CACHE, r->data_dir));
    for (size_t i = 0; i < LENGTH_OF(own); i++) vec_push(&all, own[i]);
    for (size_t i = 0; i < r->variables_len; i++) vec_push(&all, r->variables[i]);
    for (char **at = environ; *at; at++) vec_push(&all, *at);
    for (size_t i = 0; i < LENGTH_OF(defaults); i++) vec_push(&all, defaults[i]);
    drop_repeated(r->arena, &all);
    vec_push(&all, NULL);
    return all;
}

// Returns only after an error.
static err_t execute(const restic_t *r, const char *const *argv, const char *const *environment,
                     why_t *why) {
    const char *option;
    const char *authority;
    err_t err = restic_ssh_option(r->arena, r->repository, environment, &option, why);
    if (!err) err = restic_ca_option(r->arena, environment, &authority, why);
    if (err) return err;
    assert(*argv);
    size_t len = 1;
    while (argv[len]) len++;
    const char **all = ARENA_ARRAY(r->arena, const char *, len + 3), **end = all;
    *end++ = *argv;
    if (option) *end++ = option;
    if (authority) *end++ = authority;
    for (size_t i = 1; i < len; i++) *end++ = argv[i];
    execve(*all, (char *const *)all, (char *const *)environment);
    return why_errno(why, errno, "%s", *all);
}

// The kernel kills restic before any pod when memory is short.
static void become_restic(const restic_t *r, const char *const *argv,
                          const char *const *environment, const int outputs[static 2]) {
    int score = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);
    (void)!write(score, "1000", strlen("1000"));
    if (!r->deadline_ms) (void)setpriority(PRIO_PROCESS, 0, NICENESS);
    if (!r->deadline_ms) (void)syscall(SYS_ioprio_set, 1, 0, IO_PRIORITY_LOW);
    const int input = r->input_fd ? r->input_fd : open("/dev/null", O_RDONLY);
    if (input >= 0) (void)dup2(input, STDIN_FILENO);
    (void)dup2(r->output_fd ? r->output_fd : outputs[0], STDOUT_FILENO);
    (void)dup2(outputs[1], STDERR_FILENO);
    why_t why;
    if (execute(r, argv, environment, &why))
        (void)!write(STDERR_FILENO, why.text, strlen(why.text));
    _exit(1);
}

typedef struct {
    pid_t pid;
    struct pollfd pipes[2];
    text_t texts[2];                          // its output and its errors
    int64_t work_bytes, work_ms, reported_ms; // the first two: at its last progress
    size_t old_errors_len;                    // the errors from before its last progress
} restic_child_t;

// Returns the last error that restic retries, or NULL. It does so for up to 15 minutes.
static const char *retried_error(arena_t *arena, const char *errors) {
    const char *last = NULL;
    for (const char *at = errors; (at = strstr(at, " returned error, retrying after ")); at++)
        last = at;
    if (!last) return NULL;
    const char *cause = strstr(arena_strndup(arena, last, strcspn(last, "\n")), ": ");
    return cause ? cause + strlen(": ") : NULL;
}

static void report_progress(const restic_t *r, const restic_child_t *child, int64_t bytes) {
    static const char mark[] = "\"percent_done\":";
    const char *last = NULL;
    for (const char *at = text_str(&child->texts[0]); (at = strstr(at, mark)); at++) last = at;
    const double done = last ? strtod(last + strlen(mark), NULL) : 0;
    const int percent = done > 0 && done <= 1 ? (int)(100 * done) : 0;
    const char *error = retried_error(r->arena, text_str(&child->texts[1]) + child->old_errors_len);
    if (error) return node_step_progress(percent, "%s: restic retries: %.300s", r->subject, error);
    node_step_progress(percent, "%s: %s %s", r->subject, human_bytes(r->arena, (uint64_t)bytes),
                       r->writes_files ? "read and written" : "read");
}

// restic has no exit code for this, and repeats its first request for 15 minutes.
static bool lacks_bucket(const char *errors) {
    static const char words[] = "bucket does not exist";
    return has_prefix(errors, "Stat(<config/>) returned error, retrying") &&
           memmem(errors, strcspn(errors, "\n"), words, strlen(words));
}

// Returns why it must be killed, or NULL.
static const char *check_child(const restic_t *r, restic_child_t *child) {
    int64_t now_ms = clock_monotonic_ms();
    if (r->deadline_ms && now_ms >= r->deadline_ms) return "its time is over";
    if (r->unmount_file && !access(r->unmount_file, F_OK))
        return "the volume was unmounted, as for a move to its other node; repeat the backup";
    const char *reason = r->check ? r->check(r->check_arg) : NULL;
    if (reason) return reason;
    if (lacks_bucket(text_str(&child->texts[1]))) return "the repository is not found";
    if (strstr(text_str(&child->texts[1]), UNKNOWN_CA))
        return UNKNOWN_CA; // it would retry for long
    if (now_ms < child->reported_ms + PROGRESS_MS) return NULL;
    // One piece of zeros in the repository can fill a file of any size. Other commands also write
    // when they only repeat a request.
    const char *io = arena_printf(r->arena, "/proc/%d/io", (int)child->pid);
    const int64_t bytes =
        fs_number_after(io, "rchar:") + (r->writes_files ? fs_number_after(io, "wchar:") : 0);
    if (r->subject) report_progress(r, child, bytes);
    if (!bytes || bytes > child->work_bytes + STALL_BYTES) {
        child->work_bytes = bytes;
        child->work_ms = now_ms;
        child->old_errors_len = child->texts[1].len;
    }
    child->reported_ms = now_ms;
    const bool has_stalled = now_ms > child->work_ms + (r->stall_ms ? r->stall_ms : STALL_MS);
    return has_stalled ? "it has made no progress for five minutes" : NULL;
}

static const char *follow_child(const restic_t *r, restic_child_t *child) {
    const char *problem = NULL;
    child->work_ms = child->reported_ms = clock_monotonic_ms();
    while ((child->pipes[0].fd >= 0 || child->pipes[1].fd >= 0) &&
           !(problem = check_child(r, child))) {
        if (poll(child->pipes, LENGTH_OF(child->pipes), POLL_MS) <= 0) continue;
        for (size_t i = 0; i < LENGTH_OF(child->pipes); i++) {
            char part[4096];
            if (!child->pipes[i].revents) continue;
            ssize_t len = read(child->pipes[i].fd, part, sizeof part);
            if (len <= 0) close_fdp(&child->pipes[i].fd);
            if (len > 0 && (!i || child->texts[i].len < ERRORS_MAX_BYTES))
                text_addn(&child->texts[i], part, (size_t)len);
        }
    }
    close_fdp(&child->pipes[0].fd);
    close_fdp(&child->pipes[1].fd);
    return problem;
}

// A power cut may leave this file of a cache empty. restic then warns, and works without that
// cache.
static void mend_cache(const restic_t *r) {
    glob_t all = {0};
    (void)glob(arena_printf(r->arena, "%s/" RESTIC_CACHE "/*/version", r->data_dir), 0, NULL, &all);
    for (size_t i = 0; i < all.gl_pathc; i++) {
        struct stat file;
        if (!stat(all.gl_pathv[i], &file) && !file.st_size) (void)unlink(all.gl_pathv[i]);
    }
    globfree(&all);
}

// Finds the program, and makes its cache.
static err_t prepare_start(const restic_t *r, const char **ret_program, why_t *why) {
    const err_t err = restic_program_find(ret_program, why);
    if (err) return err;
    return fs_make_dirs(arena_printf(r->arena, "%s/" RESTIC_CACHE, r->data_dir), 0700, why);
}

static err_t start_child(const restic_t *r, const char *const *words, restic_child_t *child,
                         why_t *why) {
    const char *program;
    int output[2], errors[2];
    err_t err = prepare_start(r, &program, why);
    if (err) return err;
    if (pipe2(output, O_CLOEXEC) || pipe2(errors, O_CLOEXEC)) return why_errno(why, errno, "pipe");
    restic_strings_t argv = {0}, environment = environment_of(r);
    vec_push(&argv, program);
    vec_push(&argv, "--cleanup-cache");
    do vec_push(&argv, *words);
    while (*words++);
    child->pid =
        spawn_fork(&(spawn_copy_t){.place = r->has_no_terminal ? SPAWN_OWN_SESSION : SPAWN_ATTACHED,
                                   .orphan_signal = SIGKILL},
                   why);
    if (!child->pid) become_restic(r, argv.at, environment.at, (int[]){output[1], errors[1]});
    err = child->pid < 0 ? ERR_IO : ERR_OK;
    vec_done(&argv);
    vec_done(&environment);
    close(output[1]);
    close(errors[1]);
    child->pipes[0] = (struct pollfd){.fd = output[0], .events = POLLIN};
    child->pipes[1] = (struct pollfd){.fd = errors[0], .events = POLLIN};
    return err;
}

// With --json, restic prints its last error as JSON. Returns the errors with that as text.
static const char *unwrap_exit_error(arena_t *arena, const char *errors) {
    const char *line = strstr(errors, "{\"message_type\":\"exit_error\"");
    node_t *json;
    if (!line || node_parse_json(arena, line, strcspn(line, "\n"), SIZE_MAX, &json, NULL))
        return errors;
    return arena_printf(arena, "%.*s%s", (int)(line - errors), errors,
                        or_empty(node_get_str(json, "message")));
}

static const char *first_line(arena_t *arena, const char *text) {
    return arena_strndup(arena, text, strcspn(text, "\r\n"));
}

// The cause comes last if restic has given up, and first if it has only counted the errors. If a
// helper program cannot connect, only that program's last line has the reason.
static const char *cause_of(arena_t *arena, const text_t *printed) {
    static const struct {
        const char *failure, *line_start;
    } helpers[] = {{"start the sftp session", "subprocess ssh: "}, {"HTTP to rclone", "rclone: "}};
    const char *errors = unwrap_exit_error(arena, text_str(printed));
    const char *fatal = strstr(errors, "Fatal: "), *reason = NULL;
    if (fatal && has_prefix(fatal, "Fatal: There were ")) fatal = NULL;
    const char *cause = first_line(arena, fatal ? fatal + strlen("Fatal: ") : errors);
    char *rest = arena_strdup(arena, errors);
    for (const char *line; (line = strsep(&rest, "\n"));) {
        for (size_t i = 0; i < LENGTH_OF(helpers); i++)
            if (has_prefix(line, helpers[i].line_start) && strstr(cause, helpers[i].failure))
                reason = line + strlen(helpers[i].line_start);
        // ssh ends the lines of its own log in this way (restic_ssh.c).
        if (has_suffix(line, "\r") && strstr(cause, helpers->failure) &&
            !has_prefix(line, helpers->line_start))
            reason = line;
    }
    // restic may stop reading in the middle of this long warning.
    if (reason && strstr(errors, "subprocess ssh: @@@@")) reason = "Host key verification failed.";
    return reason ? arena_printf(arena, "%s (%s)", first_line(arena, reason), cause) : cause;
}

// A file that was replaced while restic read it may have another error, and be gone by now.
static bool lacks_only_deleted_files(arena_t *arena, const text_t *errors) {
    size_t deleted = 0;
    char *rest = arena_strdup(arena, text_str(errors));
    for (const char *line; (line = strsep(&rest, "\n"));) {
        node_t *error;
        if (*line != '{' || node_parse_json(arena, line, strlen(line), SIZE_MAX, &error, NULL))
            continue;
        const char *item = node_get_str(error, "item");
        const bool was_missing = strstr(line, ": no such file or directory\"}");
        if (item && !was_missing && !fs_is_missing(item)) return false;
        deleted += item != NULL;
    }
    return deleted && errors->len < ERRORS_MAX_BYTES;
}

static void print_warnings(const restic_t *r, const char *verb, const char *warnings) {
    char *rest = arena_strdup(r->arena, warnings);
    for (int shown = 0; rest && shown < WARNINGS_SHOWN_MAX;) {
        const char *line = strsep(&rest, "\n");
        if (!*line) continue;
        node_step_warn("%s: restic %s warns: %.300s", r->subject ? r->subject : "backup", verb,
                       line);
        shown++;
    }
}

err_t restic_run(const restic_t *r, const char *const *words, restic_result_t *ret, why_t *why) {
    restic_child_t child = {.texts = {{.arena = r->arena}, {.arena = r->arena}}};
    if (ret) *ret = (restic_result_t){.output = "", .warnings = ""};
    err_t err = start_child(r, words, &child, why);
    if (err) return err;
    const char *problem = follow_child(r, &child), *cause = cause_of(r->arena, &child.texts[1]);
    if (problem) (void)kill(child.pid, SIGKILL);
    int code = spawn_wait(child.pid);
    const char *errors = text_str(&child.texts[1]);
    if (ret)
        *ret = (restic_result_t){.output = text_str(&child.texts[0]),
                                 .warnings = errors,
                                 .lacks_repository =
                                     code == EXIT_NO_REPOSITORY || (code && lacks_bucket(errors))};
    if (code && strstr(errors, UNKNOWN_CA))
        return why_set(
            why, ERR_IO,
            "restic %s: the server's certificate is of an unknown CA. Name the CA's file "
            "in RESTIC_CACERT, or give it to `sudo troupe backup --set-up --ca-cert`",
            *words);
    if (problem) return why_set(why, ERR_TIMEOUT, "restic %s: %s. %.300s", *words, problem, cause);
    if (strstr(errors, "unable to open cache")) mend_cache(r);
    if (!code && !r->hides_warnings) print_warnings(r, *words, errors);
    if (!code) return ERR_OK;
    if (strstr(errors, "invalid lock file"))
        return why_set(why, ERR_IO, "restic %s: a lock cannot be read. If that lasts, type %s",
                       *words, restic_command(r, "unlock --remove-all"));
    bool is_usable = code == EXIT_INCOMPLETE && lacks_only_deleted_files(r->arena, &child.texts[1]);
    return why_set(why, is_usable ? ERR_NOT_FOUND : ERR_IO, "restic %s: %.300s", *words,
                   code < 0 ? "it was killed; the machine may lack memory" : cause);
}

err_t restic_exec(const restic_t *r, const char *const *words, size_t len, why_t *why) {
    const char **argv = ARENA_ARRAY(r->arena, const char *, len + 2);
    err_t err = prepare_start(r, argv, why);
    if (err) return err;
    for (size_t i = 0; i < len; i++) argv[i + 1] = words[i];
    restic_strings_t environment = environment_of(r);
    (void)signal(SIGPIPE, SIG_DFL);
    err = execute(r, argv, environment.at, why);
    vec_done(&environment);
    return err;
}

const char *restic_command(const restic_t *r, const char *words) {
    return arena_printf(r->arena, "`sudo troupe backup --restic %s -- %s`", r->name, words);
}
