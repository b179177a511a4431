#include "cli/troupectl/ui/ui_guard.h"
#include <gnutls/gnutls.h>

// Any port is accepted, because an SSH tunnel may have another one.
static bool is_loopback_host(const char *host) {
    static const char *const names[] = {"127.0.0.1", "localhost", "[::1]"};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        if (!has_prefix(host, names[i])) continue;
        const char *port = host + strlen(names[i]);
        return !*port || (port[0] == ':' && port[1] && !port[1 + strspn(port + 1, "0123456789")]);
    }
    return false;
}

const char *ui_guard_check_site(const ui_headers_t *h) {
    if (!h->host || !is_loopback_host(h->host))
        return "the Host header must name 127.0.0.1 or localhost";
    if (h->origin &&
        !(has_prefix(h->origin, "http://") && streq(h->origin + strlen("http://"), h->host)))
        return "requests from other sites are refused";
    return NULL;
}

bool ui_guard_has_secret(const ui_headers_t *h, const char *secret) {
    if (!*secret || !h->authorization || !has_prefix(h->authorization, "Bearer ")) return false;
    const char *given = h->authorization + strlen("Bearer ");
    return strlen(given) == strlen(secret) && gnutls_memcmp(given, secret, strlen(secret)) == 0;
}
