// envtest_flags - translates the flags of kube-apiserver and etcd. Pure.
//
// A flag has its effect, or names what Troupe always does, or concerns only logs. All others are
// refused: ERR_USAGE names the flag and the reason.
#pragma once
#include "cli/dev/dev_cluster.h"

typedef struct {
    const char *host; // an IP address
    int64_t port;
} envtest_endpoint_t;

typedef struct {
    dev_options_t cluster; // without its shape and what comes from etcd
    envtest_endpoint_t etcd;
    const char *cert_dir, *cert_file, *key_file, *client_ca_file; // NULL: not given
    const char *verifying_key;                                    // of service account tokens
    const char *warnings;                                         // lines; NULL with `help`
    bool help;
} envtest_apiserver_flags_t;

typedef struct {
    envtest_endpoint_t listen;
    const char *data_dir;
    bool is_unsynced, help;
} envtest_etcd_flags_t;

// `argv` has no program name. Results are in the arena, or borrowed from `argv`.
err_t envtest_apiserver_flags(arena_t *arena, int argc, const char *const *argv,
                              envtest_apiserver_flags_t *ret, why_t *why) MUST_USE;
err_t envtest_etcd_flags(arena_t *arena, int argc, const char *const *argv,
                         envtest_etcd_flags_t *ret, why_t *why) MUST_USE;
// Add a line for each accepted flag. envtest searches these lines for some flags.
void envtest_apiserver_help(text_t *out);
void envtest_etcd_help(text_t *out);
