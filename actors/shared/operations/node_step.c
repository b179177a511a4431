#include "actors/shared/operations/node_step.h"
#include "actors/shared/problems/problem.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/message/msg.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <unistd.h>

// A process does one step, and restic.h reports from far below it.
static int report_fd = -1;
static why_t warnings;

node_step_t node_step_new(arena_t *arena, step_node_t node, const Steps__Step *request) {
    Steps__Report *report = msg_new(arena, &steps__report__descriptor);
    report->result = msg_new(arena, &operations__step_result__descriptor);
    return (node_step_t){.arena = arena,
                         .node = node,
                         .request = request,
                         .report = report,
                         .result = report->result};
}

// The first process also notices that the kubelet's process has died.
err_t node_step_fork(why_t *why) {
    const pid_t worker = spawn_fork(&(spawn_copy_t){.orphan_signal = SIGKILL}, why);
    if (worker < 0) return ERR_IO;
    if (!worker) {
        (void)signal(SIGPIPE, SIG_DFL); // progress that has no reader ends the step
        return ERR_OK;
    }
    struct pollfd ends[] = {{.fd = spawn_watch(worker), .events = POLLIN}, {.fd = report_fd}};
    while (ends[0].fd >= 0 && poll(ends, LENGTH_OF(ends), -1) < 0 && errno == EINTR) continue;
    _exit(ends[1].revents ? 1 : spawn_wait(worker) != 0);
}

void node_step_report_to(int fd) { report_fd = fd; }

static void send_report(const Steps__Report *report) {
    CLEANUP(arena_done) arena_t arena = {0};
    const bytes_t packed = msg_pack(&arena, &report->base);
    const uint32_t len = (uint32_t)packed.len;
    text_t frame = {.arena = &arena};
    text_addn(&frame, &len, sizeof len);
    text_addn(&frame, packed.at, packed.len);
    for (ssize_t done = 0, written; done < (ssize_t)frame.len; done += written)
        if ((written = write(report_fd, frame.at + done, frame.len - (size_t)done)) < 0) return;
}

// Protobuf refuses a text that is not UTF-8, as the name of a file may be.
static const char *print_line(arena_t *arena, const char *format, va_list args) PRINTF_LIKE(2, 0);
static const char *print_line(arena_t *arena, const char *format, va_list args) {
    text_t text = {.arena = arena};
    text_addv(&text, format, args);
    const char *line = problem_escape(arena, text_str(&text));
    if (report_fd >= 0) return line;
    printf(NODE_STEP_PROGRESS "%s\n", line);
    (void)fflush(stdout);
    return NULL;
}

void node_step_progress(int percent, const char *format, ...) {
    CLEANUP(arena_done) arena_t arena = {0};
    Steps__Report report = STEPS__REPORT__INIT;
    va_list args;
    va_start(args, format);
    report.progress = print_line(&arena, format, args);
    va_end(args);
    report.percent = percent;
    if (report.progress) send_report(&report);
}

void node_step_warn(const char *format, ...) {
    CLEANUP(arena_done) arena_t arena = {0};
    const size_t len = strlen(warnings.text);
    va_list args;
    va_start(args, format);
    const char *line = print_line(&arena, format, args);
    va_end(args);
    if (line)
        (void)snprintf(warnings.text + len, sizeof warnings.text - len, "%s%s", len ? "; " : "",
                       line);
}

void node_step_end(const node_step_t *step, err_t err, const why_t *why) {
    const char *note = or_empty(step->result->note);
    step->report->has_ended = true;
    step->report->err = (int32_t)err;
    step->report->why = problem_escape(step->arena, err ? why->text : "");
    step->result->note =
        problem_escape(step->arena,
                       arena_printf(step->arena, "%s%s%s", note,
                                    *note && *warnings.text ? "; " : "", warnings.text));
    step_result_complete(step->result);
    if (report_fd >= 0) send_report(step->report);
}
