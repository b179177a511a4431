// first_keyring - makes the keys of a new cluster, so that its first Secret is encrypted already.
#pragma once
#include "runtime/base/why.h"

// Makes what the folder pki lacks of the CAs, the key of tokens and the key of Secrets, and writes
// the keyring. Keys that are there stay. Does nothing if the folder has a keyring already.
[[nodiscard]] err_t first_keyring_make(const char *dir, why_t *why);
