#include "cli/troupe/upgrade/changed_defaults.h"
#include "actors/gateway/auth/oidc_config.h"
#include "actors/gateway/gateway_actor.h"
#include "cli/troupe/topology/last_start.h"
#include "cli/troupe/topology/role.h"
#include "runtime/base/fs.h"
#include "runtime/io/typed_file.h"

// ---- this machine -------------------------------------------------------------------------------
static void find_logins(arena_t *arena, const topology_t *t, text_t *findings) {
    const gateway_args_t *gateway = role_first_args("gateway", t, arena);
    oidc_config_t config = {};
    text_t text;
    if (!gateway || is_empty(gateway->authentication_config)) return;
    // The check of the configuration reports a file that cannot be read.
    if (typed_file_read(arena, gateway->authentication_config, &text, nullptr) ||
        oidc_config_parse(arena, gateway->authentication_config, text_str(&text), &config, nullptr))
        return;
    for (size_t i = 0; i < config.len; i++)
        if (oidc_issuer_may_name_system(&config.issuers[i]))
            text_addf(findings,
                      "logins by %s are refused if their user or a group begins with \"system:\"\n",
                      config.issuers[i].url);
}

void changed_defaults_find(arena_t *arena, const topology_t *t, text_t *findings) {
    if (!fs_is_missing(arena_printf(arena, "%s/" LAST_START_DEFAULTS_FILE, t->vars.data)) ||
        !fs_is_missing(arena_printf(arena, "%s/" CHANGED_DEFAULTS_ACCEPTED, t->vars.config)))
        return;
    find_logins(arena, t, findings);
}
