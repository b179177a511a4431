// backup_age - encrypts and decrypts backups with the program age (https://age-encryption.org).
#pragma once
#include "runtime/io/config.h"

bool backup_is_encrypted(const char *path);
// Writes `to` with mode 0600 and waits for the disk.
err_t backup_encrypt(arena_t *arena, const char *from, const char *to,
                     const config_strings_t *recipients, why_t *why) MUST_USE;
// Decrypts into memory. `identity` is the file of a private key. *ret_fd is returned.
err_t backup_decrypt(const char *from, const char *identity, int *ret_fd, why_t *why) MUST_USE;
