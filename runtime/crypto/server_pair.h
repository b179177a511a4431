// server_pair - checks a user's certificate chain and key, and writes them for a TLS server.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

enum { SERVER_PAIR_ID_BYTES = 33, SERVER_PAIR_MAX_BYTES = 64 * 1024 };

// Returns in `ret_id` a hash of the Secret's namespace, name and certificates. It reveals nothing
// about the key.
void server_pair_id(const Core__Secret *secret, char ret_id[static SERVER_PAIR_ID_BYTES]);
// Adds the chain and the key of a Secret of type kubernetes.io/tls as PEM. Both are encoded anew,
// so no other text of the Secret is in the result. ERR_INVALID says what is wrong.
err_t server_pair_from_secret(const Core__Secret *secret, text_t *pem, why_t *why) MUST_USE;
// Returns the certificate authorities of a PEM text, encoded anew. NULL: it has none. *returned*
char *server_pair_bundle(const char *pem);
// Adds a new self-signed certificate and its key.
err_t server_pair_self_signed(const char *common_name, text_t *pem, why_t *why) MUST_USE;
// Adds the first 100 DNS names of the first certificate in lower case, each followed by a space.
void server_pair_names(bytes_t pem, text_t *names);
