// pull_secrets - which credentials of a pod's image pull secrets fit an image.
//
// Reads secrets of the types kubernetes.io/dockerconfigjson and kubernetes.io/dockercfg and matches
// as Kubernetes' credential keyring does: each name in a secret is a registry with an optional port
// and path; "*" stands for any text within one part of the host name. The longest name comes first.
// Names of Docker Hub ("index.docker.io") fit every image without a registry of its own. Pure.
#pragma once
#include "cri/cri.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// Further Secrets of a pod, and further credentials that fit an image, are ignored.
enum { PULL_SECRETS_MAX_BYTES = 4 << 20, PULL_CREDENTIALS_MAX = 64 };

typedef struct {
    Cri__AuthConfig auth;
    const char *secret_uid;
} pull_credential_t;

// In the arena; the returned number of credentials is 0 when none fits. Parts of secrets that
// cannot be read are ignored.
size_t pull_credentials(arena_t *arena, const Core__Secret *const *secrets, size_t secrets_len,
                        const char *image, pull_credential_t **ret_credentials);

typedef enum {
    PULL_NO_ANSWER,    // no registry answered
    PULL_UNKNOWN_NAME, // no registry has the name; containerd 2.1 also says so without an answer
    PULL_OTHER,
} pull_failure_t;

// `why` is the runtime's message.
pull_failure_t pull_failure_of(err_t err, const char *why);
