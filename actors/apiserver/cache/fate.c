#include "actors/apiserver/cache/fate.h"
#include "runtime/api/message/packed.h"

enum { OBJECT_METADATA = 1, METADATA_UID = 5 };

static bytes_t packed_uid(bytes_t packed) {
    return packed_at(packed_at(packed, OBJECT_METADATA), METADATA_UID);
}

bytes_t fate_uid(const blob_t *value) {
    return packed_uid(object_stored_packed(blob_bytes(value)));
}

// A creation is known by its uid, which nobody else can have given. A change is known by all of its
// bytes, and those may be another's who asked for the same, of the same state, before us.
static bool is_like_ours(const change_t *ch, const blob_t *value, bool creates) {
    if (!ch->now || creates != !ch->was) return false;
    bytes_t uid = fate_uid(value);
    if (creates) return uid.len && bytes_eq(packed_uid(blob_bytes(ch->now->blob)), uid);
    blob_t *ours = packed_with_revision(object_stored_packed(blob_bytes(value)), ch->revision);
    bool same = ours && bytes_eq(blob_bytes(ours), blob_bytes(ch->now->blob));
    blob_unref(&ours);
    return same;
}

fate_t fate_of_write(const kind_cache_t *kc, const char *path, const blob_t *value, bool creates,
                     int64_t after, int64_t *ret_revision) {
    if (kc->window_after > after) return FATE_UNKNOWN;
    for (size_t i = cache_first_after(kc, after); i < kc->window_len; i++) {
        const change_t *ch = cache_change(kc, i);
        if (!streq((ch->now ? ch->now : ch->was)->path, path) || !is_like_ours(ch, value, creates))
            continue;
        if (!creates) return FATE_UNKNOWN;
        *ret_revision = ch->revision;
        return FATE_DONE;
    }
    return FATE_NOT_DONE;
}
