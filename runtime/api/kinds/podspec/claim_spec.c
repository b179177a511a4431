// claim_spec - the spec of a PersistentVolumeClaim, which stateful sets and ephemeral volumes have
// too, and what claims and volumes have in common.
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/values/quantity.h"

#define CLAIM          "PersistentVolumeClaim"
#define SNAPSHOT       "VolumeSnapshot"
#define SNAPSHOT_GROUP "snapshot.storage.k8s.io"

const char *const volume_modes[] = {"Block", "Filesystem", NULL};

// ---- access modes and amounts -------------------------------------------------------------------
void check_access_modes(field_errors_t *e, const path_t *path, const char *const *modes,
                        size_t len) {
    static const char *const known[] = {"ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce",
                                        "ReadWriteOncePod", NULL};
    bool single = false;
    for (size_t i = 0; i < len; i++) {
        if (!is_one_of(modes[i], known)) tell_not_supported(e, path, modes[i], known);
        single |= streq(modes[i], "ReadWriteOncePod");
    }
    if (single && len > 1)
        tell_forbidden(e, path, "may not use ReadWriteOncePod with other access modes");
}

void check_more_than_none(field_errors_t *e, const path_t *path, const Resource__Quantity *amount) {
    static const quantity_t none = {0};
    const char *text = amount ? or_empty(amount->string) : "";
    if (!*text) text = "0";
    quantity_t q;
    if (quantity_parse(text, &q)) return; // refused when it was read
    if (quantity_cmp(q, none) <= 0) tell_invalid(e, path, text, "must be greater than zero");
}

const char *cell_access_modes(arena_t *a, const char *const *modes, size_t len) {
    static const char *const order[][2] = {{"ReadWriteOnce", "RWO"},
                                           {"ReadOnlyMany", "ROX"},
                                           {"ReadWriteMany", "RWX"},
                                           {"ReadWriteOncePod", "RWOP"}};
    text_t out = {.arena = a};
    for (size_t i = 0; i < LENGTH_OF(order); i++)
        for (size_t m = 0; m < len; m++)
            if (streq(modes[m], order[i][0])) {
                text_addf(&out, "%s%s", out.len ? "," : "", order[i][1]);
                break;
            }
    return text_str(&out);
}

// ---- metadata and phase -------------------------------------------------------------------------
const char *cell_phase(const ProtobufCMessage *obj, const char *phase) {
    return object_meta_read(obj)->deletiontimestamp ? "Terminating" : or_empty(phase);
}

void page_finalizers(page_t *page, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    page_add(page, 0, "Finalizers:\t[%s]\n",
             page_joined(page, meta->finalizers, meta->n_finalizers, " "));
}

void page_phase(page_t *page, const ProtobufCMessage *obj, const char *phase) {
    int64_t since = time_wall_ms(object_meta_read(obj)->deletiontimestamp);
    if (since)
        page_add(page, 0, "Status:\tTerminating (lasts %s)\n", page_since(page, since));
    else
        page_add(page, 0, "Status:\t%s\n", or_empty(phase));
}

// ---- defaults and preparation -------------------------------------------------------------------
void claim_spec_defaults(Core__PersistentVolumeClaimSpec *spec) {
    if (spec) FILL_STR_PTR(spec->volumemode, "Filesystem");
}

static bool is_classic_source(const Core__TypedLocalObjectReference *source) {
    const char *group = or_empty(source->apigroup), *kind = or_empty(source->kind);
    return (streq(kind, CLAIM) && !*group) ||
           (streq(kind, SNAPSHOT) && streq(group, SNAPSHOT_GROUP));
}

void claim_spec_prepare(arena_t *arena, Core__PersistentVolumeClaimSpec *spec,
                        const Core__PersistentVolumeClaimSpec *old) {
    if (!spec) return;
    Core__TypedObjectReference *ref = spec->datasourceref;
    if (ref && !is_empty(ref->namespace_) && (!old || !old->datasourceref))
        ref = spec->datasourceref = NULL;
    // Other sources could never be named here; older clients rely on their being ignored.
    bool had_source = old && (old->datasource || old->datasourceref);
    if (!had_source && !ref && spec->datasource && !is_classic_source(spec->datasource))
        spec->datasource = NULL;
    Core__TypedLocalObjectReference *source = spec->datasource;
    if (source && !ref) {
        ref = MSG_NEW(arena, Core__TypedObjectReference, core__typed_object_reference__descriptor);
        ref->apigroup = source->apigroup;
        ref->kind = source->kind;
        ref->name = source->name;
        spec->datasourceref = ref;
    } else if (ref && !source && is_empty(ref->namespace_)) {
        source = MSG_NEW(arena, Core__TypedLocalObjectReference,
                         core__typed_local_object_reference__descriptor);
        source->apigroup = ref->apigroup;
        source->kind = ref->kind;
        source->name = ref->name;
        spec->datasource = source;
    }
}

// ---- validation ---------------------------------------------------------------------------------
static void check_data_source(field_errors_t *e, const path_t *path, const char *group,
                              const char *kind, const char *name) {
    if (is_empty(name)) tell_required(e, PATH(path, "name"), NULL);
    if (is_empty(kind)) tell_required(e, PATH(path, "kind"), NULL);
    if (is_empty(group) && !streq(or_empty(kind), CLAIM))
        tell_invalid(e, path, or_empty(kind),
                     "must be '" CLAIM "' when referencing the default apiGroup");
    if (!is_empty(group)) check_rule(e, PATH(path, "apiGroup"), group, rule_dns_subdomain);
}

static bool same_source(const Core__TypedLocalObjectReference *a,
                        const Core__TypedObjectReference *b) {
    return streq(or_empty(a->apigroup), or_empty(b->apigroup)) &&
           streq(or_empty(a->kind), or_empty(b->kind)) &&
           streq(or_empty(a->name), or_empty(b->name));
}

static void check_data_sources(field_errors_t *e, const path_t *path,
                               const Core__PersistentVolumeClaimSpec *spec) {
    const Core__TypedLocalObjectReference *source = spec->datasource;
    const Core__TypedObjectReference *ref = spec->datasourceref;
    if (source)
        check_data_source(e, PATH(path, "dataSource"), source->apigroup, source->kind,
                          source->name);
    if (!ref) return;
    const path_t *at = PATH(path, "dataSourceRef");
    check_data_source(e, at, ref->apigroup, ref->kind, ref->name);
    if (!is_empty(ref->namespace_))
        check_rule(e, PATH(at, "namespace"), ref->namespace_, rule_dns_label);
    if (!is_empty(ref->namespace_)) {
        if (source)
            tell_invalid_raw(e, path, "{}",
                             "may not be specified when dataSourceRef.namespace is specified");
    } else if (source && !same_source(source, ref)) {
        tell_invalid_raw(e, path, "{}", "must match dataSourceRef");
    }
}

static const Resource__Quantity *asked_storage(const Core__PersistentVolumeClaimSpec *spec) {
    for (size_t i = 0; spec->resources && i < spec->resources->n_requests; i++)
        if (streq(or_empty(spec->resources->requests[i]->key), "storage"))
            return spec->resources->requests[i]->value;
    return NULL;
}

void check_claim_spec(field_errors_t *e, const path_t *path,
                      const Core__PersistentVolumeClaimSpec *spec) {
    static const Core__PersistentVolumeClaimSpec empty = {
        .base.descriptor = &core__persistent_volume_claim_spec__descriptor};
    if (!spec) spec = &empty;
    const path_t *modes = PATH(path, "accessModes");
    if (!spec->n_accessmodes) tell_required(e, modes, "at least 1 access mode is required");
    check_label_selector(e, PATH(path, "selector"), spec->selector);
    check_access_modes(e, modes, spec->accessmodes, spec->n_accessmodes);
    const path_t *storage = PATH_KEY(PATH(path, "resources"), "storage");
    if (asked_storage(spec))
        check_more_than_none(e, storage, asked_storage(spec));
    else
        tell_required(e, storage, NULL);
    if (!is_empty(spec->storageclassname))
        check_rule(e, PATH(path, "storageClassName"), spec->storageclassname, rule_dns_subdomain);
    if (spec->volumemode && !is_one_of(spec->volumemode, volume_modes))
        tell_not_supported(e, PATH(path, "volumeMode"), spec->volumemode, volume_modes);
    check_data_sources(e, path, spec);
    if (!is_empty(spec->volumeattributesclassname))
        check_rule(e, PATH(path, "volumeAttributesClassName"), spec->volumeattributesclassname,
                   rule_dns_subdomain);
}
