// Server-side apply: merges a manifest into the present object, or creates the object.
#include "actors/apiserver/write/stages.h"
#include "k8s/autoscaling_v1.pb-c.h"
#include "runtime/api/apply/managed.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom_check.h"

static bool refuse_options(deciding_t *d) {
    field_errors_t errors = {.arena = d->arena};
    field_required(&errors, "fieldManager", "is required for apply patch");
    return decide_fail(d, status_invalid(d->arena, "meta.k8s.io", "PatchOptions", "", &errors));
}

static bool refuse_conflict(deciding_t *d, const char *cause) {
    const kind_t *k = d->r->asked;
    return decide_fail(d, status_conflict(d->arena, k->group, k->plural, d->r->name, cause));
}

// Returns true if the manifest names another uid or revision than the present object has.
static bool is_outdated(const deciding_t *d, const node_t *manifest) {
    const Meta__ObjectMeta *now = object_meta_read(d->present->obj);
    const node_t *meta = node_get(manifest, "metadata");
    const char *uid = node_get_str(meta, "uid"), *version = node_get_str(meta, "resourceVersion");
    int64_t revision;
    return (!is_empty(uid) && !streq(uid, or_empty(now->uid))) ||
           revision_parse(version, &revision) || (revision && revision != d->present->revision);
}

// A Scale, as the part of its object that it stands for.
static node_t *unscaled(arena_t *arena, const kind_t *k, const node_t *scale) {
    node_t *tree = node_new(arena, NODE_MAP), *at = tree;
    const node_t *replicas = node_get(node_get(scale, "spec"), "replicas");
    node_put(arena, tree, "apiVersion", node_str(arena, kind_api_version(arena, k)));
    node_put(arena, tree, "kind", node_str(arena, k->name));
    if (!replicas) return tree;
    char *path = arena_strdup(arena, k->scale->spec_replicas + 1), *name;
    while ((name = strsep(&path, "."))) {
        node_put(arena, at, name, path ? node_new(arena, NODE_MAP) : node_dup(arena, replicas));
        at = node_get(at, name);
    }
    return tree;
}

// The manifest as a tree; NULL: refused.
static node_t *parse_wanted(deciding_t *d) {
    const ProtobufCBinaryData *json = &d->r->apply->json;
    why_t why = {0};
    node_t *tree = NULL;
    err_t err = json->len > CODEC_TEXT_MAX_BYTES
                    ? why_set(&why, ERR_TOO_LARGE, "the manifest is too large")
                    : node_parse_json(d->arena, (const char *)json->data, json->len,
                                      CODEC_NODES_MAX, &tree, &why);
    if (tree && !err && tree->type == NODE_MAP) return tree;
    if (!err) err = why_set(&why, ERR_MALFORMED, "error decoding YAML: an object is wanted");
    decide_fail_err(d, err == ERR_MALFORMED ? ERR_BAD_REQUEST : err, why.text);
    return NULL;
}

static bool apply_scale(deciding_t *d, node_t *scale) {
    const kind_t *k = decide_scaled_kind(d->r);
    ProtobufCMessage *obj, *live = decide_scaled(d, d->present->obj);
    field_writer_t writer = own_writer(d, k);
    if (!streq(or_empty(node_get_str(scale, "kind")), scale_kind.name))
        return decide_fail(d,
                           status_bad_request(d->arena, "invalid object type: a Scale is wanted"));
    if (is_outdated(d, scale)) return refuse_conflict(d, NULL);
    Meta__Status *status = managed_apply(d->arena, &writer, d->r->apply->force, live,
                                         unscaled(d->arena, k, scale), &obj);
    if (status) return decide_fail(d, status);
    d->old = d->present->obj;
    ProtobufCMessage *wanted = scale_of(d->arena, k, obj);
    int32_t applied = ((Autoscaling__Scale *)wanted)->spec->replicas, admitted;
    if (!decode_replicas(d, wanted, &admitted)) return false;
    if (admitted != applied && !scale_set(d->arena, k, obj, admitted))
        return decide_fail_err(d, ERR_INVALID, "the field of the replicas is not in a map");
    d->change = CHANGE_UPDATE;
    d->obj = decide_convert(d, k->version, d->r->stored, obj);
    d->owners = object_meta_read(obj);
    return true;
}

bool decode_apply(deciding_t *d) {
    const request_t *r = d->r;
    if (is_empty(r->apply->field_manager)) return refuse_options(d);
    node_t *wanted = parse_wanted(d);
    if (!wanted) return false;
    if (!d->present->exists && *r->sub) return decide_not_found(d);
    if (streq(r->sub, "scale")) return apply_scale(d, wanted);
    const kind_t *k;
    const ProtobufCMessage *live =
        d->present->exists ? decide_answer(d, d->present->obj, &k) : NULL;
    field_writer_t writer = own_writer(d, r->asked);
    field_errors_t nulls = {.arena = d->arena};
    // The manifests folder stands for `kubectl apply`, which drops a null.
    if (r->who.is_client && kind_is_custom(r->asked)) custom_check_nulls(r->asked, wanted, &nulls);
    if (nulls.len)
        return decide_fail(d, status_invalid(d->arena, r->asked->group, r->asked->name, r->name,
                                             &nulls));
    ProtobufCMessage *obj;
    Meta__Status *status = managed_apply(d->arena, &writer, r->apply->force, live, wanted, &obj);
    if (status) return decide_fail(d, status);
    Meta__ObjectMeta *meta = object_meta(d->arena, obj);
    if (is_empty(meta->name)) meta->name = r->name;
    // All metadata may have been the manager's, which wants none of it any more.
    if (live && is_empty(meta->resourceversion))
        meta->resourceversion = object_meta_read(live)->resourceversion;
    if (!decode_check_names(d, meta)) return false;
    d->owners = arena_dup(d->arena, meta, sizeof *meta);
    if (live) return decode_over(d, obj, true);
    // Operators name the uid so that they cannot create a deleted object again. kubectl, troupectl
    // and the manifests folder also take exported objects, as in earlier releases.
    if (r->who.is_client && !streq(r->apply->field_manager, "kubectl") && !is_empty(meta->uid))
        return refuse_conflict(d, arena_printf(d->arena,
                                               "uid mismatch: the provided object specified uid "
                                               "%s, and no existing object was found",
                                               meta->uid));
    meta->uid = meta->resourceversion = "";
    return decode_new(d, obj);
}
