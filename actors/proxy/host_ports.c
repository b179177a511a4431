//     PREROUTING, OUTPUT ─► CNI-HOSTPORT-DNAT ─► CNI-DN-x ─► CNI-HOSTPORT-SETMARK, DNAT to the pod
//                           (an entry for each pod, with the name of its network)
//     POSTROUTING ─► CNI-HOSTPORT-MASQ
#include "actors/proxy/host_ports.h"

#define ENTRY     "-A CNI-HOSTPORT-DNAT "
#define POD_CHAIN "CNI-DN-"
#define COMMON    "CNI-HOSTPORT-"
#define OUR_NAME  "name: \\\"troupe\\\""

// Returns the next line that names a chain of the plugin, or NULL.
static const char *next_cni_line(arena_t *arena, const char **text) {
    while (**text) {
        const char *line = *text;
        size_t len = strcspn(line, "\n");
        *text += len + (line[len] == '\n');
        if (memmem(line, len, COMMON, strlen(COMMON)) ||
            memmem(line, len, POD_CHAIN, strlen(POD_CHAIN)))
            return arena_strndup(arena, line, len);
    }
    return NULL;
}

// Returns "CHAIN " of a line ":CHAIN …" or "-A CHAIN …".
static const char *chain_of(arena_t *arena, const char *line) {
    const char *name = line + (has_prefix(line, "-A ") ? strlen("-A ") : 1);
    return arena_printf(arena, "%.*s ", (int)strcspn(name, " "), name);
}

static bool is_foreign_entry(const char *line) {
    return has_prefix(line, ENTRY) && !strstr(line, OUR_NAME);
}

static void select_lines(const char *saved, bool wants_shared, text_t *out) {
    if (!strstr(saved, COMMON)) return;
    arena_t arena = {0};
    text_t foreign = {.arena = &arena};
    const char *at = saved, *line;
    while ((line = next_cni_line(&arena, &at)))
        if (is_foreign_entry(line)) text_addf(&foreign, "%s ", line);
    for (at = saved; (line = next_cni_line(&arena, &at));) {
        const char *chain = chain_of(&arena, line);
        bool is_wanted = has_prefix(chain, POD_CHAIN) ? !strstr(text_str(&foreign), chain)
                         : has_prefix(line, ENTRY)    ? !is_foreign_entry(line)
                                                      : wants_shared || !foreign.len;
        if (is_wanted) text_addf(out, "%s\n", line);
    }
    arena_done(&arena);
}

void host_ports_read(const char *saved, text_t *out) { select_lines(saved, true, out); }

void host_ports_restore(const char *kept, const char *saved, text_t *out) {
    arena_t arena = {0};
    text_t missing = {.arena = &arena};
    for (const char *line; (line = next_cni_line(&arena, &kept));) {
        const char *wanted = *line == ':' ? arena_printf(&arena, "\n:%s", chain_of(&arena, line))
                                          : arena_printf(&arena, "\n%s\n", line);
        if (!strstr(saved, wanted)) text_addf(&missing, "%s\n", line);
    }
    if (missing.len) text_addf(out, "*nat\n%sCOMMIT\n", missing.at);
    arena_done(&arena);
}

// A declaration empties its chain. Rules of chains that stay are deleted one by one.
void host_ports_cleanup(const char *saved, text_t *out) {
    arena_t arena = {0};
    text_t ours = {.arena = &arena}, changes = {.arena = &arena}, deletes = {.arena = &arena};
    select_lines(saved, false, &ours);
    const char *at = text_str(&ours);
    for (const char *line; (line = next_cni_line(&arena, &at));) {
        const char *chain = chain_of(&arena, line);
        if (*line == ':') {
            text_addf(&changes, "%s\n", line);
            text_addf(&deletes, "-X %.*s\n", (int)strlen(chain) - 1, chain);
        } else if (!strstr(text_str(&changes), arena_printf(&arena, ":%s", chain))) {
            text_addf(&changes, "-D%s\n", line + strlen("-A"));
        }
    }
    if (changes.len) text_addf(out, "*nat\n%s%sCOMMIT\n", changes.at, text_str(&deletes));
    arena_done(&arena);
}
