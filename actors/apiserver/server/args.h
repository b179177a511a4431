// args - the configuration of an API server.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/io/config.h"

typedef struct {
    const char *service_range;          // cluster IPs
    const char *node_port_range;        // "FIRST-LAST"
    int64_t default_toleration_seconds; // TIMEOUT_UNSET: toleration_s of timeouts_t
    int64_t event_ttl_ms;               // how long events are kept
    int64_t undelete_period_ms;         // how long copies of deleted objects are kept; 0: none
    int64_t bookmark_interval_ms;       // idle watches are told how far they have come
    int64_t
        history_revisions; // at start, read so many revisions back: watches resume over a restart
    int64_t jobs_max;      // requests in flight; past it: TooManyRequests
    int64_t watchers_max;
    const char *pki_dir;         // of the key for tokens; NULL, "": no tokens of service accounts
    const char *token_issuer;    // NULL, "": JWT_ISSUER
    config_strings_t audiences;  // of the API, beside JWT_ISSUER
    const char *hashes_file;     // has the hashes of this master's settings; may be NULL
    const char *encryption_keys; // file of keys for stored Secrets; NULL, "": the keyring's
    const char *shared_keys;     // the cluster's file, which may be missing; its keys decrypt, too
    const scheme_t *scheme;      // kinds at start; NULL: the compiled ones
    bool without_first_objects;  // do not make the namespaces and the kubernetes service
    config_strings_t disabled_plugins, enabled_plugins; // names of admission plugins
    bool restarts_when_cut_off;                         // by a fault; see lasting.c
    int64_t threads;                                    // as for thread_pool_new
} apiserver_args_t;
