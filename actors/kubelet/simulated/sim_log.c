#include "actors/kubelet/simulated/sim_log.h"
#include "actors/kubelet/pod/plan/sim_script.h"
#include "runtime/format/rfc3339.h"

enum { NANOS_PER_MS = 1000000 };

static void begin_line(text_t *out, int64_t wall_ms) {
    char time[TIME_TEXT_MAX];
    rfc3339_print(wall_ms / 1000, (int32_t)(wall_ms % 1000) * NANOS_PER_MS, 9, time);
    text_addf(out, "%s stdout F ", time);
}

static void add_lines(text_t *out, int64_t wall_ms, const char *lines) {
    while (*lines) {
        size_t len = strcspn(lines, "\n");
        begin_line(out, wall_ms);
        text_addf(out, "%.*s\n", (int)len, lines);
        lines += len + (lines[len] == '\n');
    }
}

void sim_log_print_exit(text_t *out, int64_t wall_ms, int exit_code) {
    begin_line(out, wall_ms);
    text_addf(out, "simulated container exited with code %d\n", exit_code);
}

void sim_log_print(text_t *out, const Cri__ContainerStatus *status) {
    int64_t started_ms = status->started_at / NANOS_PER_MS;
    if (!started_ms || !status->metadata || !status->image) return;
    begin_line(out, started_ms);
    text_addf(out, "simulated container %s started, image %s\n", status->metadata->name,
              status->image->image);
    for (size_t i = 0; i < status->n_annotations; i++)
        if (streq(status->annotations[i]->key, SIM_NOTE_LOG))
            add_lines(out, started_ms, status->annotations[i]->value);
    if (status->finished_at)
        sim_log_print_exit(out, status->finished_at / NANOS_PER_MS, status->exit_code);
}
