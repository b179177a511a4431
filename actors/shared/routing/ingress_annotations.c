#include "actors/shared/routing/ingress_annotations.h"
#include "runtime/api/kinds.h"
#include "runtime/api/suspect.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"

#define OWN_PREFIX     "troupe.io/"
#define SERVICE_PREFIX "traefik.ingress.kubernetes.io/service."
#define KONG_PLUGINS   "konghq.com/plugins" // on a Service, too
enum { LIST_MAX_BYTES = 300 };              // of the keys in one event

static const char *const other_controllers[] = {"ingress.kubernetes.io",
                                                "haproxy.org",
                                                "haproxy-ingress.github.io",
                                                "nginx.org",
                                                "nginx.com",
                                                "konghq.com",
                                                NULL};
static const char *const protections[] = {
    "auth",      "whitelist",   "allowlist",     "allow-list", "blacklist",   "denylist",
    "deny-list", "middlewares", "snippet",       "plugins",    "modsecurity", "tls.options",
    "jwt",       "passthrough", "inbound-cidrs", NULL};

// ---- annotations that are honoured --------------------------------------------------------------
// A reader returns false if the value has no meaning here.
typedef bool annotation_reader_fn(const char *value, ingress_annotations_t *found);

static bool read_redirect(const char *value, ingress_annotations_t *found) {
    found->redirects |= strcasecmp(value, "true") == 0;
    return true;
}

static bool read_tls_only(const char *value, ingress_annotations_t *found) {
    found->is_tls_only |= strcasecmp(value, "true") == 0;
    return true;
}

static bool read_entry_points(const char *value, ingress_annotations_t *found) {
    static const char *const both[] = {"web,websecure", "web, websecure", "websecure,web",
                                       "websecure, web", NULL};
    if (streq(value, "web")) found->entry = INGRESS_ENTRY_WEB;
    if (streq(value, "websecure")) found->entry = INGRESS_ENTRY_WEBSECURE;
    found->redirects |= found->entry == INGRESS_ENTRY_WEBSECURE;
    return found->entry || !*value || str_list_ended_has(both, value);
}

static bool read_protocol(const char *value, ingress_annotations_t *found) {
    static const struct {
        const char *word;
        ingress_protocol_t protocol;
    } words[] = {{"http", INGRESS_PROTOCOL_HTTP},  {"h1", INGRESS_PROTOCOL_HTTP},
                 {"https", INGRESS_PROTOCOL_TLS},  {"grpcs", INGRESS_PROTOCOL_TLS},
                 {"h1-ssl", INGRESS_PROTOCOL_TLS}, {"h2-ssl", INGRESS_PROTOCOL_TLS},
                 {"h2c", INGRESS_PROTOCOL_H2C},    {"grpc", INGRESS_PROTOCOL_H2C},
                 {"h2", INGRESS_PROTOCOL_H2C}};
    for (size_t i = 0; i < LENGTH_OF(words); i++) {
        if (strcasecmp(value, words[i].word) != 0) continue;
        found->protocol = words[i].protocol;
        return true;
    }
    return false;
}

static bool read_tls_switch(const char *value, ingress_annotations_t *found) {
    return strcasecmp(value, "true") == 0 && read_protocol("https", found);
}

static bool read_canary(const char *value, ingress_annotations_t *found) {
    return found->is_canary = strcasecmp(value, "true") == 0;
}

// cert-manager puts such a list on each Ingress that answers an ACME challenge.
static bool read_all_clients(const char *value, ingress_annotations_t *found) {
    return streq(value, "0.0.0.0/0,::/0");
}

static bool read_empty(const char *value, ingress_annotations_t *found) { return !*value; }

static bool read_true(const char *value, ingress_annotations_t *found) {
    return strcasecmp(value, "true") == 0;
}

static const struct {
    const char *name; // without the prefix of its controller
    annotation_reader_fn *read;
} honoured[] = {
    {"ssl-redirect", read_redirect},
    {"force-ssl-redirect", read_redirect},
    {"router.tls", read_tls_only},
    {"router.middlewares", read_empty},
    {"router.entrypoints", read_entry_points},
    {"backend-protocol", read_protocol},
    {"protocol", read_protocol},
    {"service.serversscheme", read_protocol},
    {"server-ssl", read_tls_switch},
    {"secure-backends", read_tls_switch},
    {"service.passhostheader", read_true},
    {"canary", read_canary},
    {"whitelist-source-range", read_all_clients},
    {"allowlist-source-range", read_all_clients},
};

static bool honour(const char *name, const char *value, ingress_annotations_t *found) {
    for (size_t i = 0; i < LENGTH_OF(honoured); i++)
        if (streq(name, honoured[i].name)) return honoured[i].read(value, found);
    return false;
}

// ---- all annotations ----------------------------------------------------------------------------
static bool is_of_other_controller(const char *key, size_t prefix_len) {
    for (const char *const *domain = other_controllers; *domain; domain++) {
        size_t len = strlen(*domain);
        if (len <= prefix_len && strncmp(key + prefix_len - len, *domain, len) == 0) return true;
    }
    return false;
}

// Another entry point of Traefik is usually an internal port.
static bool is_protection(const char *name, const char *value) {
    if (streq(name, "router.entrypoints")) return true;
    if (strcasecmp(value, "false") == 0) return false;
    for (const char *const *word = protections; *word; word++)
        if (strstr(name, *word)) return true;
    return false;
}

static void add_key(text_t *list, const char *key) {
    if (list->len < LIST_MAX_BYTES) text_addf(list, "%s%s", list->len ? ", " : "", key);
}

bool ingress_annotations_reads_on_service(const char *key) {
    return has_prefix(key, SERVICE_PREFIX) || streq(key, KONG_PLUGINS);
}

static ingress_annotations_t read_all(arena_t *arena, const Meta__ObjectMeta *meta,
                                      bool is_service) {
    text_t protecting = {.arena = arena}, ignored = {.arena = arena};
    ingress_annotations_t found = {0};
    for (size_t i = 0; i < meta->n_annotations; i++) {
        const char *key = or_empty(meta->annotations[i]->key), *slash = strchr(key, '/');
        if (!slash || (is_service && !ingress_annotations_reads_on_service(key))) continue;
        const char *name = slash + 1, *value = or_empty(meta->annotations[i]->value);
        if (!streq(key, OWN_PREFIX "ssl-redirect") &&
            !is_of_other_controller(key, (size_t)(slash - key))) {
            if (has_prefix(key, OWN_PREFIX)) add_key(&ignored, key);
            continue;
        }
        if (honour(name, value, &found)) continue;
        // Client certificates are checked for a host. Traefik's patterns may match inside a path.
        found.protects_hosts |= has_prefix(name, "auth-tls-") ||
                                (streq(name, "router.pathmatcher") && streq(value, "PathRegexp"));
        found.has_patterns |= streq(name, "rewrite-target") ||
                              (streq(name, "use-regex") && strcasecmp(value, "false") != 0);
        found.is_tls_only |= has_prefix(name, "router.tls.");
        if (streq(name, "router.priority")) found.priority = strtoll(value, NULL, 10);
        add_key(is_protection(name, value) ? &protecting : &ignored, key);
    }
    found.redirects |= found.is_tls_only;
    if (found.is_tls_only && !found.entry) found.entry = INGRESS_ENTRY_WEBSECURE;
    found.protecting = text_str(&protecting);
    found.ignored = text_str(&ignored);
    found.protects_hosts &= protecting.len > 0;
    return found;
}

ingress_annotations_t ingress_annotations_read(arena_t *arena, const Networking__Ingress *ingress) {
    SUSPECT_MARK(suspect_of("ingress", &ingress_kind, &ingress->base));
    if (suspect_leave_out(suspect_mark.suspect))
        return (ingress_annotations_t){.protecting = "any",
                                       .ignored = "",
                                       .protects_hosts = true,
                                       .has_patterns = true,
                                       .is_set_aside = true};
    return read_all(arena, object_meta_read(&ingress->base), false);
}

ingress_annotations_t ingress_annotations_of_service(arena_t *arena, const Core__Service *service) {
    return read_all(arena, object_meta_read(&service->base), true);
}
