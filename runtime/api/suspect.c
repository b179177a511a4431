#include "runtime/api/suspect.h"
#include "runtime/base/hash.h"
#include "runtime/base/vec.h"
#include <stdatomic.h>

thread_local suspect_thread_t suspect_thread;
static VEC(suspect_entry_t) entries;
static char *entry_texts;

suspect_t suspect_of(const char *by, const kind_t *kind, const ProtobufCMessage *object) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    return (suspect_t){.by = by,
                       .kind = kind->name,
                       .namespace_ = or_empty(meta->namespace_),
                       .name = or_empty(meta->name),
                       .uid = or_empty(meta->uid),
                       .revision = strtoll(or_empty(meta->resourceversion), NULL, 10),
                       .object = object};
}

typedef struct {
    ProtobufCBuffer base;
    uint64_t hash;
} checksum_buffer_t;

static void add_to_checksum(ProtobufCBuffer *buffer, size_t len, const uint8_t *at) {
    checksum_buffer_t *sum = (checksum_buffer_t *)buffer;
    sum->hash = hash_fnv64a_more(sum->hash, at, len);
}

// Allocates nothing, since a signal handler calls it.
static int64_t state_of(const suspect_t *s) {
    void *copy[64];
    const ProtobufCMessageDescriptor *type = s->object ? s->object->descriptor : NULL;
    if (!type || type->sizeof_message > sizeof copy) return s->revision;
    Meta__ObjectMeta meta = *object_meta_read(s->object);
    meta.resourceversion = NULL;
    meta.n_managedfields = 0;
    memcpy((void *)copy, s->object, type->sizeof_message);
    for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields; f++) {
        if (f->type != PROTOBUF_C_TYPE_MESSAGE) continue;
        if (streq(f->name, "metadata")) copy[f->offset / sizeof *copy] = &meta;
        if (streq(f->name, "status")) copy[f->offset / sizeof *copy] = NULL;
    }
    checksum_buffer_t sum = {.base.append = add_to_checksum, .hash = hash_fnv64a("", 0)};
    protobuf_c_message_pack_to_buffer((const ProtobufCMessage *)copy, &sum.base);
    return (int64_t)(sum.hash >> 1);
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
    uint64_t rest = (uint64_t)state_of(s);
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

static bool is_for(const suspect_entry_t *entry, const suspect_t *s) {
    return s->uid && streq(entry->suspect.uid, s->uid) &&
           (entry->suspect.revision == s->revision || entry->suspect.revision == state_of(s));
}

bool suspect_leave_out(suspect_t s) {
    for (size_t i = 0; s.by && i < entries.len; i++) {
        if (!streq(entries.at[i].suspect.by, s.by) || !is_for(&entries.at[i], &s)) continue;
        entries.at[i].is_active = true;
        return true;
    }
    return false;
}

void suspect_note_change(suspect_t was, suspect_t is) {
    for (size_t i = 0; i < entries.len; i++)
        if (is_for(&entries.at[i], &was) && !is_for(&entries.at[i], &is))
            entries.at[i].is_active = false;
}
