#include "actors/proxy/kept_ports.h"
#include "actors/proxy/ingress/port_wait.h"
#include "runtime/base/fs.h"
#include <unistd.h>

constexpr size_t FILE_MAX_BYTES = 1 << 20;

typedef struct {
    int64_t first_ms, last_ms; // when the program was seen
    bool is_kept;
} kept_port_t;

const char **kept_ports_read(arena_t *arena, const char *data_dir) {
    text_t text = {.arena = arena};
    (void)fs_read(arena_printf(arena, "%s/" KEPT_PORTS_FILE, data_dir), FILE_MAX_BYTES, &text,
                  nullptr);
    const char **names = ARENA_ARRAY(arena, const char *, text.len + 1), **next = names;
    for (char *rest = text.at, *line; (line = strsep(&rest, "\n"));)
        if (*line) *next++ = line;
    return names;
}

void kept_ports_init(kept_ports_t *self, const char *data_dir, int64_t now_ms) {
    CLEANUP(arena_done) arena_t arena = {};
    *self = (kept_ports_t){.path = str_printf("%s/" KEPT_PORTS_FILE, data_dir)};
    for (const char **name = kept_ports_read(&arena, data_dir); *name; name++) {
        kept_port_t *port = NEW(kept_port_t);
        *port = (kept_port_t){.first_ms = now_ms, .last_ms = now_ms, .is_kept = true};
        free(map_put(&self->ports, *name, port));
        self->has_file = true;
    }
}

// Returns true if one of them was kept.
static bool free_all(map_t *ports) {
    bool was_kept = false;
    void *port;
    for (size_t at = 0; map_next(ports, &at, nullptr, &port); free(port))
        was_kept |= ((kept_port_t *)port)->is_kept;
    map_done(ports);
    return was_kept;
}

void kept_ports_done(kept_ports_t *self) {
    free_all(&self->ports);
    free_all(&self->noted);
    free(x_steal(&self->path));
}

static bool is_wait_over(const kept_ports_t *self, const kept_port_t *port, int64_t now_ms) {
    return !port->is_kept || now_ms - port->last_ms >= PORT_WAIT_FREE_MS ||
           (self->has_file && access(self->path, F_OK) != 0);
}

bool kept_ports_note(kept_ports_t *self, const char *name, bool is_taken, int64_t now_ms) {
    if (map_get(&self->noted, name)) return !is_taken;
    kept_port_t *port = map_get(&self->ports, name);
    if (!is_taken && (!port || is_wait_over(self, port, now_ms))) return false;
    map_remove(&self->ports, name);
    if (!port) (port = NEW(kept_port_t))->first_ms = now_ms;
    map_put(&self->noted, name, port);
    if (!is_taken) return true;
    port->last_ms = now_ms;
    if (!port->is_kept && now_ms - port->first_ms >= KEPT_PORTS_AFTER_MS)
        port->is_kept = self->has_changed = true;
    return false;
}

// After a failed write the ports are kept all the same, until Troupe restarts.
void kept_ports_end_pass(kept_ports_t *self) {
    self->has_changed |= free_all(&self->ports);
    self->ports = self->noted;
    self->noted = (map_t){};
    if (!self->has_changed && !(self->has_file && access(self->path, F_OK) != 0)) return;
    CLEANUP(text_done) text_t lines = TEXT_HEAP;
    const char *name;
    void *port;
    for (size_t at = 0; map_next(&self->ports, &at, &name, &port);)
        if (((kept_port_t *)port)->is_kept) text_addf(&lines, "%s\n", name);
    if (!lines.len) (void)unlink(self->path);
    self->has_file =
        lines.len && !fs_replace_unsynced(self->path, lines.at, lines.len, 0644, nullptr);
    self->has_changed = false;
}
