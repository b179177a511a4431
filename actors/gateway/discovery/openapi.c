#include "actors/gateway/discovery/openapi.h"
#include "actors/gateway/discovery/openapi_parts.h"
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
static void begin(document_t *d, bool is_custom) {
    size_t count = (size_t)api_types_len();
    d->is_known = mem_new(count * sizeof(bool));
    d->types = mem_new(count * sizeof(int));
    json_addf(d->out, "{'%s':'%s','info':{'title':'%s','version':'%s'},'paths':{",
              d->is_2 ? "swagger" : "openapi", d->is_2 ? "2.0" : "3.0.0",
              is_custom ? "Kubernetes CRD Swagger" : "Kubernetes",
              is_custom ? "v0.1.0" : KUBERNETES_VERSION);
}

static void end(document_t *d) {
    json_addf(d->out, d->is_2 ? "},'definitions':{" : "},'components':{'schemas':{");
    openapi_add_schemas(d);
    if (d->is_2) json_addf(d->out, "},'parameters':{");
    if (d->is_2) openapi_add_parameters(d);
    text_add(d->out, d->is_2 ? "}}\n" : "}}}\n");
    free(d->is_known);
    free(d->types);
    arena_done(&d->arena);
}

static void add_kinds(document_t *d) {
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(d->scheme, i)); i++)
        if (openapi_has(d, k)) openapi_add_paths(d, k);
}

bool openapi_document(const scheme_t *s, const char *group, const char *version, text_t *out) {
    document_t d = {.scheme = s, .group = group, .version = version, .out = out};
    const kind_t *k;
    size_t i = 0;
    while ((k = scheme_at(s, i)) && !openapi_has(&d, k)) i++;
    if (!k) return false;
    begin(&d, kind_is_custom(k));
    openapi_add_version_path(&d, group, version);
    add_kinds(&d);
    end(&d);
    return true;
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

void openapi_2(const scheme_t *s, const group_versions_t *all, text_t *out) {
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
    end(&d);
}

// ---- the index ----------------------------------------------------------------------------------
// Clients keep a document for as long as its hash stays the same.
static uint64_t hash_of_version(const scheme_t *s, const group_version_t *one) {
    uint64_t hash = hash_fnv64a(version_build(), strlen(version_build()));
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(s, i)); i++) {
        if (!kind_is_custom(k) || !streq(k->group, one->group) || !streq(k->version, one->version))
            continue;
        const char *schema = ((const custom_kind_t *)k)->schema_json;
        hash = hash_fnv64a_more(hash, k->plural, strlen(k->plural));
        hash = hash_fnv64a_more(hash, schema, strlen(schema));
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
            add_entry(root, one->group, one->version, hash_of_version(s, one), out);
    }
    text_add(out, "}}\n");
}
