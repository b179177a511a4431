#include "actors/controllers/helm/helm_release.h"
#include "runtime/api/helm/helm_inputs.h"

const kind_t *helm_release_kind(const node_t *spec) {
    const char *driver = node_get_str(spec, "driver");
    if (is_empty(driver) || kind_has_word("secret secrets", driver)) return &secret_kind;
    return kind_has_word("configmap configmaps", driver) ? &configmap_kind : NULL;
}

size_t helm_release_index(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]) {
    ret_keys[0] = helm_inputs_release(object);
    return ret_keys[0] != NULL;
}

static long number_of(const record_t *revision) {
    return strtol(or_empty(object_label(revision->object, "version")), NULL, 10);
}

// An unknown status counts as deployed: install hooks must not run on a release that is in use.
helm_release_t helm_release_of(records_t revisions, const char *namespace_name) {
    helm_release_t release = {.is_new = true};
    const record_t *oldest = NULL;
    size_t failures = 0;
    for (size_t i = 0; i < revisions.len; i++) {
        const record_t *r = revisions.at[i];
        if (!streq(r->namespace_, namespace_name)) continue;
        const char *status = or_empty(object_label(r->object, "status"));
        release.is_unapproved |= helm_inputs_is_unapproved(r->object, "");
        release.is_new &= streq(status, "failed") || streq(status, "pending-install");
        if (!streq(status, "failed")) continue;
        failures++;
        if (!oldest || number_of(r) < number_of(oldest)) oldest = r;
    }
    if (release.is_new && failures > HELM_REVISIONS_KEPT) release.surplus = oldest;
    return release;
}
