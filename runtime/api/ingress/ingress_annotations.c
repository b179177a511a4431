#include "runtime/api/ingress/ingress_annotations.h"
#include "runtime/api/kinds.h"
#include "runtime/api/suspect.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"

enum { LIST_MAX_BYTES = 300 }; // of the keys in one event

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
static const char *const public_entry_points[] = {
    "web", "websecure", "web,websecure", "web, websecure", "websecure,web", "websecure, web", NULL};

static bool is_of_other_controller(const char *key, size_t prefix_len) {
    for (const char *const *domain = other_controllers; *domain; domain++) {
        size_t len = strlen(*domain);
        if (len <= prefix_len && strncmp(key + prefix_len - len, *domain, len) == 0) return true;
    }
    return false;
}

static bool is_protection(const char *name) {
    for (const char *const *word = protections; *word; word++)
        if (strstr(name, *word)) return true;
    return false;
}

// cert-manager puts such a list on each Ingress that answers an ACME challenge.
static bool allows_all_clients(const char *name, const char *value) {
    return (streq(name, "whitelist-source-range") || streq(name, "allowlist-source-range")) &&
           streq(value, "0.0.0.0/0,::/0");
}

// Returns false if the annotation is not about redirects.
static bool read_redirect(const char *name, const char *value, bool *redirects) {
    if (streq(name, "ssl-redirect") || streq(name, "force-ssl-redirect") ||
        streq(name, "router.tls"))
        *redirects |= strcasecmp(value, "true") == 0;
    else if (streq(name, "router.entrypoints") && str_list_ended_has(public_entry_points, value))
        *redirects |= streq(value, "websecure");
    else
        return false;
    return true;
}

static void add_key(text_t *list, const char *key) {
    if (list->len < LIST_MAX_BYTES) text_addf(list, "%s%s", list->len ? ", " : "", key);
}

ingress_annotations_t ingress_annotations_read(arena_t *arena, const Networking__Ingress *ingress) {
    SUSPECT_MARK(suspect_of("ingress", &ingress_kind, &ingress->base));
    if (suspect_leave_out(suspect_mark.suspect))
        return (ingress_annotations_t){.protecting = "any",
                                       .ignored = "",
                                       .protects_hosts = true,
                                       .has_patterns = true,
                                       .is_set_aside = true};
    const Meta__ObjectMeta *meta = object_meta_read(&ingress->base);
    text_t protecting = {.arena = arena}, ignored = {.arena = arena};
    bool redirects = false, covers_hosts = false, has_patterns = false;
    for (size_t i = 0; i < meta->n_annotations; i++) {
        const char *key = or_empty(meta->annotations[i]->key), *slash = strchr(key, '/');
        if (!slash || !(streq(key, "troupe.io/ssl-redirect") ||
                        is_of_other_controller(key, (size_t)(slash - key))))
            continue;
        const char *value = or_empty(meta->annotations[i]->value);
        if (read_redirect(slash + 1, value, &redirects) || allows_all_clients(slash + 1, value))
            continue;
        // Another entry point of Traefik is usually an internal port.
        bool protects = is_protection(slash + 1) || streq(slash + 1, "router.entrypoints");
        // Client certificates are checked for a host. Traefik's patterns may match inside a path.
        covers_hosts |= has_prefix(slash + 1, "auth-tls-") ||
                        (streq(slash + 1, "router.pathmatcher") && streq(value, "PathRegexp"));
        has_patterns |= streq(slash + 1, "rewrite-target") ||
                        (streq(slash + 1, "use-regex") && strcasecmp(value, "false") != 0);
        add_key(protects ? &protecting : &ignored, key);
    }
    return (ingress_annotations_t){.redirects = redirects,
                                   .protecting = text_str(&protecting),
                                   .ignored = text_str(&ignored),
                                   .protects_hosts = covers_hosts && protecting.len,
                                   .has_patterns = has_patterns};
}
