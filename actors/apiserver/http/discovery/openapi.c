#include "actors/apiserver/http/discovery/openapi.h"
#include "actors/apiserver/http/discovery/openapi_custom.h"
#include "actors/apiserver/http/discovery/openapi_parts.h"
#include "runtime/api/custom.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/hash.h"
#include "runtime/base/version.h"
#include "runtime/format/json_writer.h"
#include <stdio.h>

bool openapi_has(const document_t *d, const kind_t *k) {
    return d->is_2 || (streq(k->group, d->group) && streq(k->version, d->version));
}

// ---- documents ----------------------------------------------------------------------------------
static void document_init(document_t *d) {
    size_t count = (size_t)api_types_len();
    d->is_known = ARENA_ARRAY(&d->arena, bool, count);
    d->types = ARENA_ARRAY(&d->arena, int, count);
}

static void begin(document_t *d, bool is_custom) {
    document_init(d);
    json_addf(d->out, "{'%s':'%s','info':{'title':'%s','version':'%s'},'paths':{",
              d->is_2 ? "swagger" : "openapi", d->is_2 ? "2.0" : "3.0.0",
              is_custom ? "Kubernetes CRD Swagger" : "Kubernetes",
              is_custom ? "v0.1.0" : KUBERNETES_VERSION);
}

static openapi_cuts_t end(document_t *d) {
    openapi_cuts_t cuts = {.paths_end = d->out->len};
    json_addf(d->out, d->is_2 ? "},'definitions':{" : "},'components':{'schemas':{");
    openapi_add_schemas(d);
    cuts.schemas_end = d->out->len;
    if (d->is_2) json_addf(d->out, "},'parameters':{");
    if (d->is_2) openapi_add_parameters(d);
    text_add(d->out, d->is_2 ? "}}\n" : "}}}\n");
    arena_done(&d->arena);
    return cuts;
}

static const char *reference_to(document_t *d, const ProtobufCMessageDescriptor *type) {
    text_t reference = {.arena = &d->arena};
    d->out = &reference;
    openapi_refer(d, type);
    d->out = NULL;
    return text_str(&reference);
}

// Custom kinds describe their own fields; their metadata is that of all kinds.
static void add_custom(document_t *d, const kind_t *k, text_t *paths, text_t *schemas) {
    text_t *out = d->out;
    d->out = paths;
    openapi_add_paths(d, k);
    const char *metadata = reference_to(d, &meta__object_meta__descriptor);
    openapi_custom_schemas(k, d->is_2, metadata, reference_to(d, &meta__list_meta__descriptor),
                           schemas);
    d->out = out;
}

void openapi_custom_parts(const kind_t *k, bool is_2, text_t *paths, text_t *schemas) {
    document_t d = {.is_2 = is_2};
    document_init(&d);
    add_custom(&d, k, paths, schemas);
    arena_done(&d.arena);
}

// Custom kinds are left out, but the document needs the schemas that they refer to. These differ
// only by the subresource `scale`.
static void add_kinds(document_t *d) {
    bool has_custom[2] = {false, false};
    text_t unused = {.arena = &d->arena};
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(d->scheme, i)); i++) {
        if (!openapi_has(d, k)) continue;
        if (!kind_is_custom(k)) {
            openapi_add_paths(d, k);
        } else if (!has_custom[k->scale != NULL]) {
            has_custom[k->scale != NULL] = true;
            add_custom(d, k, &unused, &unused);
        }
    }
}

openapi_cuts_t openapi_3(const scheme_t *s, const char *group, const char *version, text_t *out) {
    document_t d = {.scheme = s, .group = group, .version = version, .out = out};
    const kind_t *k;
    size_t i = 0;
    while ((k = scheme_at(s, i)) && !openapi_has(&d, k)) i++;
    if (!k) return (openapi_cuts_t){0};
    begin(&d, kind_is_custom(k));
    openapi_add_version_path(&d, group, version);
    add_kinds(&d);
    return end(&d);
}

bool openapi_other_document(const scheme_t *s, const group_versions_t *all, const char *name,
                            text_t *out) {
    static const char of_group[] = "apis/";
    document_t d = {.scheme = s, .group = "", .version = "", .out = out};
    const char *group = has_prefix(name, of_group) ? name + strlen(of_group) : "";
    size_t at = group_versions_find(all, group);
    bool is_found = *group && at < all->len && !all->at[at].external;
    begin(&d, false);
    if (is_found)
        openapi_add_group_path(&d, group);
    else
        is_found = openapi_add_other_paths(&d, name);
    end(&d);
    return is_found;
}

openapi_cuts_t openapi_2(const scheme_t *s, const group_versions_t *all, text_t *out) {
    document_t d = {.scheme = s, .is_2 = true, .all = all, .out = out};
    begin(&d, false);
    openapi_add_other_paths(&d, NULL);
    for (size_t i = 0; all && i < all->len; i++) {
        const group_version_t *one = &all->at[i];
        if (one->external) continue;
        if (*one->group && group_versions_is_first(all, i)) openapi_add_group_path(&d, one->group);
        openapi_add_version_path(&d, one->group, one->version);
    }
    add_kinds(&d);
    return end(&d);
}

// ---- the index ----------------------------------------------------------------------------------
// Clients keep a document for as long as its hash stays the same.
uint64_t openapi_3_hash(const scheme_t *s, const char *group, const char *version) {
    uint64_t hash = 0;
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(s, i)); i++) {
        if (!streq(k->group, group) || !streq(k->version, version)) continue;
        if (!hash) hash = hash_fnv64a(version_build(), strlen(version_build()));
        if (kind_is_custom(k))
            hash = hash_fnv64a_more(hash, &((const custom_kind_t *)k)->id, sizeof(uint64_t));
        hash = hash_fnv64a_more(hash, k->group, strlen(k->group) + 1);
        hash = hash_fnv64a_more(hash, k->version, strlen(k->version) + 1);
    }
    return hash;
}

// The name of the entry is `root`, `group`, and a slash with `version` if there is one.
static void add_entry(const char *root, const char *group, const char *version, uint64_t hash,
                      text_t *out) {
    char hex[sizeof "0123456789ABCDEF"];
    snprintf(hex, sizeof hex, "%016llX", (unsigned long long)hash);
    const char *slash = *version ? "/" : "";
    json_addf(out, ",'%s%s%s%s':{'serverRelativeURL':'/openapi/v3/%s%s%s%s?hash=%s'}", root, group,
              slash, version, root, group, slash, version, hex);
}

void openapi_index(const scheme_t *s, const group_versions_t *all, text_t *out) {
    uint64_t own = hash_fnv64a(version_build(), strlen(version_build()));
    const char *name;
    json_addf(out, "{'paths':{");
    for (size_t i = 0; (name = openapi_other_path(i)); i++) add_entry(name, "", "", own, out);
    for (size_t i = 0; i < all->len; i++) {
        const group_version_t *one = &all->at[i];
        if (one->external && !one->external->openapi) continue;
        if (!one->external && *one->group && group_versions_is_first(all, i))
            add_entry("apis/", one->group, "", own, out);
        const char *root = *one->group ? "apis/" : "api";
        if (one->external)
            json_addf(out, ",'%s%s/%s':{'serverRelativeURL':'%s'}", root, one->group, one->version,
                      one->external->openapi);
        else
            add_entry(root, one->group, one->version, openapi_3_hash(s, one->group, one->version),
                      out);
    }
    text_add(out, "}}\n");
}
