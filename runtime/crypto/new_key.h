// new_key - makes the key that a rotation adds to the keyring.
#pragma once
#include "runtime/crypto/keyring.h"

// A key for tokens gets the algorithm of the active one. A CA gets a cross certificate from the
// active CA, so that clients that trust only that one accept it. ERR_INVALID: the active CA may not
// sign other CAs.
err_t new_key_make(arena_t *arena, const Keys__Keyring *ring, const Keys__Step *step,
                   Keys__Key *ret_key, why_t *why) MUST_USE;
