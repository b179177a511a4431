#include "actors/apiserver/http/discovery/discovery.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/base64.h"
#include "runtime/format/json_writer.h"
#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>

// The words of a blank-separated list as a JSON array.
static void add_words(text_t *out, const char *words) {
    text_addc(out, '[');
    for (const char *at = or_empty(words); *at;) {
        size_t len = strcspn(at, " ");
        json_write_string(out, at, len);
        at += len + (at[len] == ' ');
        if (*at) text_addc(out, ',');
    }
    text_addc(out, ']');
}

static void add_optional_words(text_t *out, const char *key, const char *words) {
    if (is_empty(words)) return;
    json_addf(out, ",'%s':", key);
    add_words(out, words);
}

// A version that Kubernetes has removed is announced without the verbs for collections. A tool that
// lists all kinds would otherwise find each object twice, and prune or back up the second copy.
static void add_verbs(const kind_t *k, text_t *out) {
    if (!kind_is_removed(k)) return add_words(out, k->verbs);
    static const char *const verbs[] = {"create", "delete", "get", "patch", "update"};
    text_addc(out, '[');
    for (size_t i = 0; i < LENGTH_OF(verbs); i++)
        if (kind_has_word(k->verbs, verbs[i])) json_addf(out, ",'%s'", verbs[i]);
    text_addc(out, ']');
}

// Kinds that moved to another group are served in the old one for old manifests. They have no short
// names there, else `kubectl get deploy` would warn and `kubectl get all` show them twice. Events
// stand in two groups for good.
static void add_nicknames(const kind_t *k, text_t *out) {
    if (!streq(kind_stored(k)->group, k->group) && k != &event_events_kind) return;
    add_optional_words(out, "shortNames", k->short_names);
    add_optional_words(out, "categories", k->categories);
}

// ---- groups and their versions ------------------------------------------------------------------
static void add_version(const group_version_t *one, text_t *out) {
    json_addf(out, "{'groupVersion':'%s/%s','version':'%s'}", one->group, one->version,
              one->version);
}

// The first version is the preferred one.
static void add_group(const group_versions_t *all, size_t first, text_t *out) {
    const char *group = all->at[first].group;
    json_addf(out, "'name':'%s','versions':[", group);
    for (size_t i = first; i < all->len && streq(all->at[i].group, group); i++) {
        if (i > first) text_addc(out, ',');
        add_version(&all->at[i], out);
    }
    json_addf(out, "],'preferredVersion':");
    add_version(&all->at[first], out);
}

void discovery_core(const char *server_address, text_t *out) {
    json_addf(out,
              "{'kind':'APIVersions','versions':['v1'],'serverAddressByClientCIDRs':"
              "[{'clientCIDR':'0.0.0.0/0','serverAddress':'%s'}]}\n",
              server_address);
}

void discovery_groups(const group_versions_t *all, text_t *out) {
    json_addf(out, "{'kind':'APIGroupList','apiVersion':'v1','groups':[");
    for (size_t i = 0; i < all->len; i++) {
        if (!*all->at[i].group || !group_versions_is_first(all, i)) continue;
        json_addf(out, ",{");
        add_group(all, i, out);
        text_addc(out, '}');
    }
    text_add(out, "]}\n");
}

bool discovery_has_group(const scheme_t *s, const char *group) {
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(s, i)); i++)
        if (streq(k->group, group)) return true;
    return false;
}

bool discovery_group(const group_versions_t *all, const char *group, text_t *out) {
    size_t first = group_versions_find(all, group);
    if (!*group || first == all->len) return false;
    json_addf(out, "{'kind':'APIGroup','apiVersion':'v1',");
    add_group(all, first, out);
    text_add(out, "}\n");
    return true;
}

// Names the version in which objects are stored, so that clients see when it changes.
static void add_storage_hash(const kind_t *k, text_t *out) {
    enum { HASH_BYTES = 8, SHA256_BYTES = 32 };
    if (!k->storage_prefix || (k->strategy & (STRATEGY_ANSWERED | STRATEGY_NOT_STORED))) return;
    const kind_t *stored = kind_stored(k);
    uint8_t hash[SHA256_BYTES];
    char text[HASH_BYTES * 2] = "";
    text_t name = TEXT_HEAP;
    // Kubernetes still stores these as they were before they became stable.
    bool is_beta = k == &customresourcedefinition_kind;
    text_addf(&name, "%s/%s/%s", stored->group, is_beta ? "v1beta1" : stored->version,
              stored->name);
    if (!gnutls_hash_fast(GNUTLS_DIG_SHA256, text_str(&name), name.len, hash)) {
        base64_print(hash, HASH_BYTES, text);
        json_addf(out, ",'storageVersionHash':'%s'", text);
    }
    text_done(&name);
}

// ---- resources ----------------------------------------------------------------------------------
static void add_resource(const kind_t *k, text_t *out) {
    json_addf(out,
              "{'name':'%s','singularName':'%s','namespaced':%s,'kind':'%s','verbs':", k->plural,
              k->singular, json_bool(k->namespaced), k->name);
    add_verbs(k, out);
    add_nicknames(k, out);
    add_storage_hash(k, out);
    text_addc(out, '}');
}

static void add_subresource(const kind_t *k, const subresource_t *sub, text_t *out) {
    const kind_t *body = sub->body ? sub->body : k;
    json_addf(out, ",{'name':'%s/%s','singularName':'','namespaced':%s,", k->plural, sub->name,
              json_bool(k->namespaced));
    if (!streq(body->group, k->group) || !streq(body->version, k->version))
        json_addf(out, "'group':'%s','version':'%s',", body->group, body->version);
    json_addf(out, "'kind':'%s','verbs':", sub->options ? sub->options : body->name);
    add_words(out, sub->verbs);
    text_addc(out, '}');
}

bool discovery_resources(const scheme_t *s, const char *group, const char *version, text_t *out) {
    const char *separator = "";
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(s, i)); i++) {
        if (!streq(k->group, group) || !streq(k->version, version)) continue;
        if (!*separator) {
            // The core group's list has no apiVersion: clients of old expect it so.
            json_addf(out, "{'kind':'APIResourceList'");
            if (*group) json_addf(out, ",'apiVersion':'v1'");
            json_addf(out, ",'groupVersion':'%s%s%s','resources':[", group, *group ? "/" : "",
                      version);
        }
        text_add(out, separator);
        add_resource(k, out);
        for (const subresource_t *sub = k->subresources; sub && sub->name; sub++)
            add_subresource(k, sub, out);
        separator = ",";
    }
    if (*separator) text_add(out, "]}\n");
    return *separator != 0;
}

// ---- aggregated ---------------------------------------------------------------------------------
// An empty group or version in a responseKind means those around it.
static void add_response_kind(const kind_t *around, const kind_t *body, const char *name,
                              text_t *out) {
    bool same = streq(around->group, body->group) && streq(around->version, body->version);
    json_addf(out, "'responseKind':{'group':'%s','version':'%s','kind':'%s'}",
              same ? "" : body->group, same ? "" : body->version, name);
}

static void add_aggregated_resource(const kind_t *k, text_t *out) {
    json_addf(out, ",{'resource':'%s',", k->plural);
    add_response_kind(k, k, k->name, out);
    json_addf(out, ",'scope':'%s','singularResource':'%s','verbs':",
              k->namespaced ? "Namespaced" : "Cluster", k->singular);
    add_verbs(k, out);
    add_nicknames(k, out);
    if (k->subresources && k->subresources->name) json_addf(out, ",'subresources':[");
    for (const subresource_t *s = k->subresources; s && s->name; s++) {
        json_addf(out, ",{'subresource':'%s',", s->name);
        const kind_t *body = s->body ? s->body : k;
        add_response_kind(k, body, s->options ? s->options : body->name, out);
        json_addf(out, ",'verbs':");
        add_words(out, s->verbs);
        text_add(out, s[1].name ? "}" : "}]");
    }
    text_addc(out, '}');
}

static void add_aggregated_version(const scheme_t *s, const group_version_t *one, text_t *out) {
    json_addf(out, ",{'version':'%s','resources':[", one->version);
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(s, i)); i++) {
        if (!streq(k->group, one->group) || !streq(k->version, one->version)) continue;
        add_aggregated_resource(k, out);
    }
    json_addf(out, "],'freshness':'Current'}");
}

// Clients report a stale version as one whose kinds they cannot know.
static void add_external_version(const registered_version_t *r, text_t *out) {
    json_addf(out, ",{'version':'%s',", r->version);
    if (r->resources) json_addf(out, "'resources':%s,", r->resources);
    json_addf(out, "'freshness':'%s'}", r->is_current ? "Current" : "Stale");
}

static void add_aggregated_group(const scheme_t *s, const group_versions_t *all, size_t first,
                                 text_t *out) {
    const char *group = all->at[first].group;
    json_addf(out, ",{'metadata':{");
    if (*group) json_addf(out, "'name':'%s'", group);
    json_addf(out, "},'versions':[");
    for (size_t i = first; i < all->len && streq(all->at[i].group, group); i++) {
        if (all->at[i].external)
            add_external_version(all->at[i].external, out);
        else
            add_aggregated_version(s, &all->at[i], out);
    }
    text_add(out, "]}");
}

void discovery_aggregated(const scheme_t *s, const group_versions_t *all, bool is_core,
                          text_t *out) {
    json_addf(out, "{'kind':'APIGroupDiscoveryList','apiVersion':'apidiscovery.k8s.io/v2',"
                   "'metadata':{},'items':[");
    for (size_t i = 0; i < all->len; i++) {
        if (is_core != !*all->at[i].group || !group_versions_is_first(all, i)) continue;
        add_aggregated_group(s, all, i, out);
    }
    text_add(out, "]}\n");
}

void discovery_paths(const group_versions_t *all, text_t *out) {
    for (size_t i = 0; i < all->len; i++) {
        const group_version_t *one = &all->at[i];
        if (!*one->group) continue;
        if (group_versions_is_first(all, i)) json_addf(out, ",\n    '/apis/%s'", one->group);
        json_addf(out, ",\n    '/apis/%s/%s'", one->group, one->version);
    }
}
