#include "runtime/api/suspect.h"
#include "runtime/base/vec.h"
#include <stdatomic.h>

_Thread_local suspect_thread_t suspect_thread;
static VEC(suspect_entry_t) entries;
static char *entry_texts;

suspect_t suspect_of(const char *by, const kind_t *kind, const ProtobufCMessage *object) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    return (suspect_t){.by = by,
                       .kind = kind->name,
                       .namespace_ = or_empty(meta->namespace_),
                       .name = or_empty(meta->name),
                       .uid = or_empty(meta->uid),
                       .revision = strtoll(or_empty(meta->resourceversion), NULL, 10)};
}

// The name of a role may have any byte.
static size_t add_word(char *line, size_t len, const char *word) {
    if (len && len < SUSPECT_LINE_MAX - 1) line[len++] = ' ';
    for (const char *c = *word ? word : "-"; *c && len < SUSPECT_LINE_MAX - 1; c++)
        line[len++] = (char)(*c > ' ' && *c <= '~' ? *c : '_');
    return len;
}

void suspect_print(const suspect_t *s, char line[static SUSPECT_LINE_MAX]) {
    char digits[24] = {0}, *first = &digits[sizeof digits - 1];
    uint64_t rest = (uint64_t)s->revision;
    do *--first = (char)('0' + rest % 10);
    while (rest /= 10);
    const char *const words[] = {s->by, s->uid, first, s->kind, s->namespace_, s->name};
    size_t len = 0;
    for (size_t i = 0; i < LENGTH_OF(words); i++) len = add_word(line, len, words[i]);
    line[len] = 0;
}

// ---- marks --------------------------------------------------------------------------------------
static void set_innermost(const suspect_mark_t *mark) {
    atomic_store_explicit(&suspect_thread.number, mark ? mark->number : 0, memory_order_release);
    atomic_store_explicit(&suspect_thread.mark, mark, memory_order_release);
}

void suspect_enter(suspect_mark_t *mark) {
    mark->outer = atomic_load_explicit(&suspect_thread.mark, memory_order_relaxed);
    if (!mark->suspect.by) return;
    mark->number = ++suspect_thread.count;
    set_innermost(mark);
    if (suspect_thread.trap) suspect_thread.trap(suspect_thread.trap_arg, &mark->suspect);
}

void suspect_leave(const suspect_mark_t *mark) { set_innermost(mark->outer); }

// ---- the list -----------------------------------------------------------------------------------
static const char *next_word(char **rest) {
    const char *word = or_empty(strsep(rest, " "));
    return streq(word, "-") ? "" : word;
}

void suspect_load_list(const char *lines) {
    vec_done(&entries);
    free(entry_texts);
    entry_texts = str_dup(lines);
    for (char *rest = entry_texts, *line; (line = strsep(&rest, "\n"));) {
        suspect_t s = {.by = next_word(&line)};
        s.uid = next_word(&line);
        s.revision = strtoll(next_word(&line), NULL, 10);
        s.kind = next_word(&line);
        s.namespace_ = next_word(&line);
        s.name = next_word(&line);
        if (*s.by && *s.uid) vec_push(&entries, ((suspect_entry_t){.suspect = s}));
    }
}

suspect_entry_t *suspect_list(size_t *ret_len) {
    *ret_len = entries.len;
    return entries.at;
}

static bool is_for(const suspect_entry_t *entry, const char *uid, int64_t revision) {
    return entry->suspect.revision == revision && streq(entry->suspect.uid, uid);
}

bool suspect_leave_out(suspect_t s) {
    for (size_t i = 0; s.by && i < entries.len; i++) {
        if (!is_for(&entries.at[i], s.uid, s.revision) || !streq(entries.at[i].suspect.by, s.by))
            continue;
        entries.at[i].is_active = true;
        return true;
    }
    return false;
}

void suspect_note_change(const char *uid, int64_t revision) {
    for (size_t i = 0; i < entries.len; i++)
        if (is_for(&entries.at[i], uid, revision)) entries.at[i].is_active = false;
}
