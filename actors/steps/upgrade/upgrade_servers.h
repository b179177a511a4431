// upgrade_servers - calls the servers that the API server calls, with this release's checks.
//
// Only a server's answer shows its certificate and the form of its reviews. An admission webhook
// gets a review that is a dry run, and other servers get a GET.
#pragma once
#include "actors/machine/compare/node_wanted.h"
#include "runtime/api/scheme.h"

// Adds a line for each webhook and aggregated API whose calls would fail, or cannot be checked.
[[nodiscard]] err_t upgrade_servers_check(client_t *client, const wanted_world_t *world,
                                          const scheme_t *scheme, text_t *findings, why_t *why);
// The same for a server of the configuration. `authorities` is PEM; "": those of this machine.
void upgrade_servers_check_url(const char *what, const char *url, const char *authorities,
                               text_t *findings);
