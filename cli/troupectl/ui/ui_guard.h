// ui_guard - decides whether an HTTP request may reach the page's server. Pure.
//
// Every web site that the user has open can send requests to loopback, and so can other users of
// the computer. The Host check stops DNS rebinding, the Origin check stops other sites, and the
// token stops other users.
#pragma once
#include "runtime/base/check.h"

typedef struct {
    const char *host, *origin, *authorization; // headers; NULL: missing
} ui_headers_t;

// Returns NULL if the request comes from our own page or from no browser, else the reason.
const char *ui_guard_check_site(const ui_headers_t *headers);
// Compares in constant time. An empty secret matches nothing.
bool ui_guard_has_secret(const ui_headers_t *headers, const char *secret);
