#include "actors/controllers/helm/helm_release.h"
#include "actors/shared/helm/helm_inputs.h"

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

static bool has_status(const record_t *revision, const char *words) {
    const char *status = object_label(revision->object, "status");
    return !is_empty(status) && kind_has_word(words, status);
}

// An unknown status counts as deployed: install hooks must not run on a release that is in use.
helm_release_t helm_release_of(records_t revisions, const char *namespace_name) {
    helm_release_t release = {.is_new = true};
    const record_t *oldest = NULL, *last = NULL;
    size_t len = 0;
    for (size_t i = 0; i < revisions.len; i++) {
        const record_t *r = revisions.at[i];
        if (!streq(r->namespace_, namespace_name)) continue;
        release.is_unapproved |= helm_inputs_is_unapproved(r->object, "");
        release.is_new &= has_status(r, "failed pending-install");
        len++;
        if (!oldest || number_of(r) < number_of(oldest)) oldest = r;
        if (!last || number_of(r) > number_of(last)) last = r;
    }
    if (!last) return release;
    release.last = last;
    release.is_pending =
        has_status(last, "pending-install pending-upgrade pending-rollback uninstalling");
    const char *inputs = or_empty(object_label(last->object, HELM_INPUTS_KEY));
    const bool is_due = has_prefix(inputs, HELM_DUE);
    release.is_new |= is_due && has_status(last, "failed pending-upgrade deployed superseded");
    if (!release.is_new) return release;
    release.inputs = inputs;
    release.is_repaired = has_status(last, "deployed");
    if (len == 1) return release;
    // A failed repair has deleted no object, so the next one must compare with the installation.
    if (is_due && !streq(inputs, HELM_DUE) && has_status(last, "failed")) release.surplus = last;
    // `helm install` deletes no revision by itself.
    else if (release.is_repaired || len > HELM_REVISIONS_KEPT)
        release.surplus = oldest;
    return release;
}
