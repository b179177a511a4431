#include "actors/kubelet/volumes/volume_record.h"
#include "runtime/api/tree/node.h"

enum { RECORD_NODES_MAX = 64 };

static const char *const state_names[] = {
    [VOLUME_STATE_UNKNOWN] = "unknown",     [VOLUME_STATE_BOUND] = "bound",
    [VOLUME_STATE_RELEASED] = "released",   [VOLUME_STATE_AWAITED] = "awaited",
    [VOLUME_STATE_UNCLAIMED] = "unclaimed", [VOLUME_STATE_RESTORED] = "restored",
    [VOLUME_STATE_DELETED] = "deleted",     [VOLUME_STATE_SECOND] = "second",
};

// ---- the text -----------------------------------------------------------------------------------
static int64_t number_at(const node_t *map, const char *key) {
    const node_t *value = node_get(map, key);
    int64_t number = 0;
    return value && node_is_int(value, &number) && number > 0 && number < INT64_MAX / 2 ? number
                                                                                        : 0;
}

volume_record_t volume_record_parse(arena_t *arena, const char *text) {
    node_t *map = NULL;
    why_t why;
    if (node_parse_json(arena, text, strlen(text), RECORD_NODES_MAX, &map, &why))
        return (volume_record_t){0};
    const node_t *sized = node_get(map, "sized"), *spare = node_get(map, "spare");
    const node_t *replicated = node_get(map, "replicated"), *in_use = node_get(map, "inUse");
    volume_record_t record = {.namespace_ = node_get_str(map, "namespace"),
                              .namespace_uid = node_get_str(map, "namespaceUID"),
                              .claim = node_get_str(map, "claim"),
                              .claim_uid = node_get_str(map, "claimUID"),
                              .volume_uid = node_get_str(map, "volumeUID"),
                              .origin = node_get_str(map, "origin"),
                              .is_sized = sized && sized->is_true,
                              .is_replicated = replicated && replicated->is_true,
                              .revision = number_at(map, "revision"),
                              .age_ms = number_at(map, "ageMs"),
                              .uptime_ms = number_at(map, "uptimeMs"),
                              .boot_id = node_get_str(map, "bootID"),
                              .is_spare = spare && spare->is_true,
                              .is_in_use = in_use && in_use->is_true};
    for (size_t i = 0; i < LENGTH_OF(state_names); i++)
        if (streq(state_names[i], or_empty(node_get_str(map, "state"))))
            record.state = (volume_state_t)i;
    return record;
}

const char *volume_record_print(arena_t *arena, const volume_record_t *r) {
    text_t out = {.arena = arena};
    json_addf(&out, "{'state':'%s','namespace':'%s','claim':'%s','sized':%s", state_names[r->state],
              r->namespace_, r->claim, json_bool(r->is_sized));
    json_addf(&out, ",'namespaceUID':'%s','claimUID':'%s','revision':%lld", r->namespace_uid,
              r->claim_uid, (long long)r->revision);
    json_addf(&out, ",'volumeUID':'%s'", r->volume_uid);
    if (!is_empty(r->origin)) json_addf(&out, ",'origin':'%s'", r->origin);
    if (r->is_replicated) json_addf(&out, ",'replicated':true");
    if (r->state == VOLUME_STATE_DELETED)
        json_addf(&out, ",'ageMs':%lld,'uptimeMs':%lld,'bootID':'%s'", (long long)r->age_ms,
                  (long long)r->uptime_ms, r->boot_id);
    if (r->state == VOLUME_STATE_DELETED && r->is_spare) json_addf(&out, ",'spare':true");
    if (r->state == VOLUME_STATE_DELETED && r->is_in_use) json_addf(&out, ",'inUse':true");
    text_add(&out, "}\n");
    return text_str(&out);
}

const char *volume_record_claim(arena_t *arena, const volume_record_t *record) {
    return is_empty(record->claim)
               ? "unknown"
               : arena_printf(arena, "%s/%s", or_empty(record->namespace_), record->claim);
}

// ---- decisions ----------------------------------------------------------------------------------
static bool is_known_as(const char *recorded, const char *wanted) {
    return !is_empty(recorded) && streq(recorded, wanted);
}

bool volume_record_names(const volume_record_t *record, const char *namespace_, const char *claim) {
    return is_known_as(record->namespace_, namespace_) && is_known_as(record->claim, claim);
}

bool volume_record_has_class(const volume_record_t *record) {
    return !is_empty(record->claim) || !is_empty(record->volume_uid);
}

// A cluster that has written so much by itself also counts. Its data go only to their own claim.
static bool has_restore_since(const volume_record_t *record, int64_t revision) {
    return revision < record->revision || revision - record->revision > VOLUME_RESTORE_REVISIONS;
}

bool volume_record_is_of_other(const volume_record_t *record, const Node__LocalVolume *volume) {
    if (record->is_replicated && !volume->is_replicated) return true;
    return !volume->has_claim && !is_empty(record->volume_uid) &&
           !streq(record->volume_uid, volume->uid);
}

volume_record_t volume_record_with(const volume_record_t *old, const Node__LocalVolume *volume,
                                   int64_t revision) {
    volume_record_t next = *old;
    if (!is_empty(volume->claim))
        next = (volume_record_t){.namespace_ = volume->namespace_,
                                 .namespace_uid = volume->namespace_uid,
                                 .claim = volume->claim,
                                 .claim_uid = volume->claim_uid,
                                 .origin = old->origin};
    next.volume_uid = volume->uid;
    next.is_sized = volume->is_sized;
    next.state = volume->state == NODE__LOCAL_VOLUME__STATE__BOUND ? VOLUME_STATE_BOUND
                                                                   : VOLUME_STATE_RELEASED;
    next.is_replicated = volume->is_replicated;
    if (volume->state == NODE__LOCAL_VOLUME__STATE__SECOND) {
        next.state = VOLUME_STATE_SECOND;
        next.claim_uid = NULL;
    }
    // The file is not written again for each revision.
    next.revision = !old->revision || has_restore_since(old, revision) ? revision : old->revision;
    return next;
}

volume_state_t volume_record_without(const volume_record_t *old, int64_t revision) {
    if (old->state != VOLUME_STATE_BOUND) return old->state;
    // Without a restore, a person has removed the volume's finalizer.
    return has_restore_since(old, revision) && !is_empty(old->namespace_uid)
               ? VOLUME_STATE_AWAITED
               : VOLUME_STATE_UNCLAIMED;
}

bool volume_record_is_for(const volume_record_t *record, const Node__LocalVolume *volume) {
    if (!volume_record_names(record, volume->namespace_, volume->claim) ||
        record->is_sized != (bool)volume->is_sized)
        return false;
    // Only a copy that was current at the deletion has the claim's UID. It may be the last primary.
    if (volume->state == NODE__LOCAL_VOLUME__STATE__SECOND &&
        (!volume->is_doubted || record->state != VOLUME_STATE_DELETED ||
         !is_known_as(record->volume_uid, volume->uid)))
        return false;
    switch (record->state) {
    // A namespace that was made again may belong to another tenant.
    case VOLUME_STATE_RESTORED:
        return is_empty(record->namespace_uid) ||
               streq(record->namespace_uid, volume->namespace_uid);
    // A used volume has data of its own. It is that of an earlier claim, which the restore has
    // brought back.
    case VOLUME_STATE_AWAITED:
        return !volume->is_used && is_known_as(record->namespace_uid, volume->namespace_uid);
    // A restore has brought back the very claim that was deleted.
    case VOLUME_STATE_DELETED: return is_known_as(record->claim_uid, volume->claim_uid);
    default: return false;
    }
}

int64_t volume_record_age_ms(const volume_record_t *record, volume_clock_t now) {
    if (record->state != VOLUME_STATE_DELETED || record->is_in_use) return 0;
    bool is_same_boot =
        is_known_as(record->boot_id, now.boot_id) && now.uptime_ms >= record->uptime_ms;
    return record->age_ms + (is_same_boot ? now.uptime_ms - record->uptime_ms : 0);
}
