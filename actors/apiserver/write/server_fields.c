// server_fields - fields that only the API server can fill in: who requested a certificate, the
// times of its conditions, the last phase change of a volume.
#include "actors/apiserver/write/stages.h"
#include "k8s/certificates_v1.pb-c.h"
#include "k8s/resource_v1.pb-c.h"
#include "runtime/api/check.h"
#include "runtime/api/message/conditions.h"

typedef Certificates__CertificateSigningRequest server_csr_t;
typedef Certificates__CertificateSigningRequestCondition server_csr_condition_t;
typedef Certificates__CertificateSigningRequestSpec csr_spec_t;
typedef Certificates__CertificateSigningRequestSpec__ExtraEntry server_csr_extra_t;

// ---- certificate requests -----------------------------------------------------------------------
static void set_requester(deciding_t *d, csr_spec_t *spec) {
    const identity_t *who = &d->r->who;
    spec->username = who->user;
    spec->uid = who->uid;
    spec->n_groups = who->groups_len;
    spec->groups = who->groups_len
                       ? arena_dup(d->arena, who->groups, who->groups_len * sizeof *who->groups)
                       : NULL;
    spec->n_extra = 0;
    spec->extra = ARENA_ARRAY(d->arena, server_csr_extra_t *, who->extra_len + 1);
    for (size_t i = 0; i < who->extra_len; i++) {
        server_csr_extra_t *entry =
            MSG_NEW(d->arena, server_csr_extra_t,
                    certificates__certificate_signing_request_spec__extra_entry__descriptor);
        entry->key = who->extra[i]->key;
        entry->value =
            MSG_NEW(d->arena, Certificates__ExtraValue, certificates__extra_value__descriptor);
        entry->value->n_items = who->extra[i]->n_values;
        entry->value->items = who->extra[i]->values;
        spec->extra[spec->n_extra++] = entry;
    }
}

static void set_condition_times(deciding_t *d, server_csr_t *csr, const server_csr_t *old) {
    Meta__Time *now = time_new(d->arena, d->world->now_wall_ms);
    server_csr_condition_t **known = old->status ? old->status->conditions : NULL;
    names_t types =
        NAMES(d->arena, known, known ? old->status->n_conditions : 0, server_csr_condition_t, type);
    for (size_t i = 0; csr->status && i < csr->status->n_conditions; i++) {
        server_csr_condition_t *c = csr->status->conditions[i];
        size_t at = names_find(&types, or_empty(c->type));
        const server_csr_condition_t *before = known && at != SIZE_MAX ? known[at] : NULL;
        bool is_same = before && streq(or_empty(before->status), or_empty(c->status));
        if (!time_wall_ms(c->lastupdatetime)) c->lastupdatetime = now;
        if (time_wall_ms(c->lasttransitiontime)) continue;
        c->lasttransitiontime = is_same ? before->lasttransitiontime : now;
    }
}

// ---- volumes ------------------------------------------------------------------------------------
static void set_phase_time(deciding_t *d, Core__PersistentVolume *volume,
                           const Core__PersistentVolume *old) {
    Core__PersistentVolumeStatus *status = volume->status;
    const Core__PersistentVolumeStatus *before = old ? old->status : NULL;
    if (!status || !before) return;
    bool is_changed = !streq(or_empty(status->phase), or_empty(before->phase));
    bool is_set = time_wall_ms(status->lastphasetransitiontime) !=
                  time_wall_ms(before->lastphasetransitiontime);
    if (!is_changed && !status->lastphasetransitiontime)
        status->lastphasetransitiontime = before->lastphasetransitiontime;
    if (is_changed && !(is_set && status->lastphasetransitiontime))
        status->lastphasetransitiontime = time_new(d->arena, d->world->now_wall_ms);
}

// ---- devices ------------------------------------------------------------------------------------
static void set_taint_times(deciding_t *d, const Resource__ResourceSliceSpec *spec) {
    for (size_t i = 0; spec && i < spec->n_devices; i++)
        for (size_t k = 0; k < spec->devices[i]->n_taints; k++) {
            Resource__DeviceTaint *taint = spec->devices[i]->taints[k];
            if (!taint->timeadded)
                taint->timeadded = time_new(d->arena, d->world->now_wall_ms / 1000 * 1000);
        }
}

void fill_server_fields(deciding_t *d) {
    const kind_t *k = d->r->stored;
    bool is_status = d->change == CHANGE_STATUS;
    if (k == &certificatesigningrequest_kind && d->change == CHANGE_CREATE)
        set_requester(d, ((server_csr_t *)d->obj)->spec);
    else if (k == &certificatesigningrequest_kind && is_status)
        set_condition_times(d, (server_csr_t *)d->obj, (const server_csr_t *)d->old);
    else if (k == &persistentvolume_kind && is_status)
        set_phase_time(d, (Core__PersistentVolume *)d->obj, (const Core__PersistentVolume *)d->old);
    else if (k == &resourceslice_kind)
        set_taint_times(d, ((Resource__ResourceSlice *)d->obj)->spec);
}
