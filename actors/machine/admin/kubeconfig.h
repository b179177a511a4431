// kubeconfig - the configuration of kubectl and client libraries, as text.
#pragma once
#include "runtime/base/text.h"
#include "runtime/crypto/pki.h"

typedef struct {
    const char *server;      // "https://10.0.0.11:6443"
    const char *server_name; // that its certificate is for; NULL: the host in `server`
    const char *ca;          // PEM
    const char *user;        // NULL: the file names the cluster only
    const char *cert, *key;  // PEM, of the user
    // The name of the cluster, the user and the context; NULL: the usual ones. The context "troupe"
    // is always there.
    const char *name;
} kubeconfig_t;

void kubeconfig_print(text_t *out, const kubeconfig_t *config);

// With a new client certificate of a user; `group` NULL: the user is in none. `pki` is the folder
// of the cluster's CA, which is also config->ca then.
err_t kubeconfig_issue(text_t *out, const char *pki, const kubeconfig_t *config, const char *group,
                       why_t *why) MUST_USE;
// The same into a new file of mode 0600, in place of an old one.
err_t kubeconfig_save(const char *path, const char *pki, const kubeconfig_t *config,
                      const char *group, why_t *why) MUST_USE;

// These two work on a key that is in the text once; a file with several clusters or users has none.
const char *kubeconfig_value(arena_t *arena, const char *text, const char *key); // "": none
// Returns the text with another value for the key. In the arena.
const char *kubeconfig_with(arena_t *arena, const char *text, const char *key, const char *value);
// Replaces the content of an existing file, whole or not at all. Owner and mode stay.
err_t kubeconfig_replace(const char *path, const char *text, why_t *why) MUST_USE;
