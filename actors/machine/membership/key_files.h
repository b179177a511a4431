// key_files - the key pair by which a machine proves who it is: DIR/NAME.cert_secret, for its owner
// alone, and DIR/NAME.cert. The format is CZMQ's zcert.
#pragma once
#include "runtime/base/why.h"
#include "runtime/io/machine_file.h"

// ERR_EXISTS: there is one already, and `force` does not replace it.
err_t key_files_create(const char *dir, const char *name, bool force, why_t *why) MUST_USE;
// The public key of the pair; a missing pair is created.
err_t key_files_open(const char *dir, const char *name, char ret_public[static MACHINE_KEY_SIZE],
                     why_t *why) MUST_USE;

// ---- rotation -----------------------------------------------------------------------------------
#define KEY_FILES_NEXT \
    "next" // the folder below DIR with the pair that will replace the present one
// Gives "" if there is no readable pair.
void key_files_public(const char *dir, const char *name, char ret_public[static MACHINE_KEY_SIZE]);
// Replaces the pair by the next one, which must have this public key. Call it again after a crash.
err_t key_files_switch(const char *dir, const char *name, const char *public_key,
                       why_t *why) MUST_USE;
