#include "actors/shared/chaos/dev_switch.h"
#include "runtime/actor/faults.h"
#include "runtime/base/fs.h"
#include <fcntl.h>
#include <unistd.h>

enum { STATES_MAX_BYTES = 1024, LINE_MIN_BYTES = 4 };

dev_switch_t dev_switch_read(arena_t *arena, const char *socket) {
    const char *slash = strrchr(socket, '/');
    dev_switch_t all = {.folder =
                            slash ? arena_strndup(arena, socket, (size_t)(slash - socket)) : "."};
    char *rest = arena_alloc(arena, STATES_MAX_BYTES);
    fs_read_start(arena_printf(arena, "%s/" DEV_SWITCH_STATES, all.folder), rest, STATES_MAX_BYTES);
    all.at = ARENA_ARRAY(arena, dev_switch_machine_t, strlen(rest) / LINE_MIN_BYTES + 1);
    for (char *line; (line = strsep(&rest, "\n"));) {
        const char *name = strsep(&line, " "), *role = strsep(&line, " ");
        if (is_empty(line)) continue;
        all.at[all.len++] = (dev_switch_machine_t){.name = name,
                                                   .state = line,
                                                   .is_master = streq(role, "master"),
                                                   .is_on = !streq(line, "off"),
                                                   .is_up = streq(line, "up")};
    }
    return all;
}

bool dev_switch_lacks_masters(const dev_switch_t *self) {
    for (size_t i = 0; i < self->len; i++)
        if (self->at[i].is_master && self->at[i].is_on) return false;
    return self->len;
}

const char *dev_switch_order(const dev_switch_t *self, arena_t *arena, const char *fault,
                             const char *target, int64_t for_ms) {
    if (!self->len || !has_prefix(target, "node/")) return NULL;
    CLEANUP(close_fdp)
    int fd = open(arena_printf(arena, "%s/" DEV_SWITCH_ORDERS, self->folder),
                  O_WRONLY | O_NONBLOCK | O_CLOEXEC);
    text_t hit = {.arena = arena};
    for (const dev_switch_machine_t *one = self->at; one < self->at + self->len; one++) {
        if (!pattern_matches(target + strlen("node/"), one->name) ||
            (one->is_up && streq(fault, "start")))
            continue;
        if (fd >= 0 && dprintf(fd, "%s %s %lld\n", fault, one->name, (long long)for_ms) > 0)
            text_addf(&hit, "%snode/%s", hit.len ? ", " : "", one->name);
    }
    return hit.at;
}
