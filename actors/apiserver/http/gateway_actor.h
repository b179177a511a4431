// gateway - Kubernetes' HTTPS API for kubectl and client libraries. It translates requests to
// messages for the API server, and their answers to JSON, YAML or protobuf; it decides nothing but
// who the user is.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/io/config.h"

typedef struct {
    const char *address;      // to listen on; "" or NULL: all
    int64_t port;             // 0: any
    const char *pki_dir;      // of the cluster's CA
    const char *node_ip;      // in the certificate; "": only the loopback addresses
    const char *token_file;   // "" or NULL: none
    int64_t requests_max;     // worked on at once
    int64_t watches_max;      // of one user, with the logs that it reads
    const char *audit_policy; // "" or NULL: no audit log
    const char *audit_log;
    int64_t audit_log_bytes, audit_log_files;
    const char *cluster_domain;                // for the certificate; "" or NULL: cluster.local
    config_strings_t cert_sans;                // more names and addresses in it
    const char *authentication_config;         // a file; "" or NULL: none
    const char *token_issuer, *token_keys_url; // for service accounts; "" or NULL: the default
    const char *cert_file, *key_file;          // shown to clients; "" or NULL: one of the CA
    const char *settings_file;                 // what a master that joins gets; may be NULL
    const char *client_ca_file;                // trusted beside the CA; "" or NULL: none
    int64_t listener_fd;                       // an inherited socket in place of address and port
    int64_t threads;                           // as for thread_pool_new
} gateway_args_t;

extern const gateway_args_t gateway_args_default;
extern const config_field_t gateway_config[];
extern const actor_def_t gateway_actor; // args: gateway_args_t

static inline bool gateway_listens_on_all(const gateway_args_t *args) {
    return is_empty(args->address) || streq(args->address, "0.0.0.0") || streq(args->address, "::");
}
