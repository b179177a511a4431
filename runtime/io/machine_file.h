// machine_file - one machine of the cluster as a certificate file, NAME.cert.
//
// The folder of machines (default /etc/troupe/machines) has one such file for each machine. It is a
// public certificate as `troupe keys` writes it (CZMQ's format), with the machine's role and
// address:
//
//     metadata
//         name = "master-1"
//         role = "master"
//         address = "10.0.0.11"
//     curve
//         public-key = "…40 characters, Z85…"
//
// Pure: text in, text out.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// In the order of their rights: where two files have the same key, the first role has it.
typedef enum { MACHINE_MASTER, MACHINE_WITNESS, MACHINE_WORKER, MACHINE_CLIENT } machine_role_t;

enum { MACHINE_KEY_SIZE = 41 }; // Z85 of 32 bytes, and a NUL

typedef struct {
    const char *name, *address; // address: IP address or host name, without port; "": none
    machine_role_t role;
    char public_key[MACHINE_KEY_SIZE];
    const char *moved_from; // the address before, until the cluster confirms `address`; or empty
    char second_key[MACHINE_KEY_SIZE]; // accepted, too, while the key is rotated; "": none
} machine_entry_t;

const char *machine_role_text(machine_role_t role); // "master"
bool machine_role_parse(const char *text, machine_role_t *ret);

// `file` is for messages; its base name without .cert must be the machine's name. Strings are the
// arena's. ERR_INVALID, with file and reason.
err_t machine_parse(arena_t *arena, const char *file, const char *text, machine_entry_t *ret,
                    why_t *why) MUST_USE;
// The same checks for an entry that does not come from a file.
err_t machine_check(const machine_entry_t *m, why_t *why) MUST_USE;
void machine_print(text_t *out, const machine_entry_t *m);
