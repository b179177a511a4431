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
