// machine_folder - the machines of the cluster, as a folder of files names them (machine_file.h).
//
// The folder is followed while the process runs: inotify reports which files were written, replaced
// or removed, and only those are read. A file that is broken or cannot be read leaves its machine
// as it was, with one warning. Nothing else is needed to know the machines, so links and rights
// work without a leader and after a restart.
//
// One thread opens, looks and closes. Any thread may ask.
#pragma once
#include "runtime/io/machine_file.h"

typedef struct machine_folder machine_folder_t;

// Reads all files. Errors: the folder is missing or cannot be read.
err_t machine_folder_open(const char *path, machine_folder_t **ret_folder, why_t *why) MUST_USE;
void machine_folder_close(machine_folder_t **folder);

// ---- the thread that opened it ------------------------------------------------------------------
int machine_folder_fd(const machine_folder_t *f); // readable: look; -1: see needs_look
// No event will come: the folder is gone, or inotify has no watch left. Look from time to time.
bool machine_folder_needs_look(const machine_folder_t *f);
bool machine_folder_look(machine_folder_t *f); // true: a machine came, changed or went
// All machines, sorted by name; borrowed until the next look.
size_t machine_folder_list(const machine_folder_t *f, const machine_entry_t **ret_machines);

// ---- any thread ---------------------------------------------------------------------------------
const char *machine_folder_path(const machine_folder_t *f);
uint64_t machine_folder_version(const machine_folder_t *f); // grows with each change
bool machine_folder_role(machine_folder_t *f, const char *name, machine_role_t *ret_role);
void machine_folder_second_key(machine_folder_t *f, const char *name,
                               char ret_key[static MACHINE_KEY_SIZE]); // "": it has none

// What a connection keeps of the machine that it belongs to: role and key. Once they are others,
// the connection has to end.
enum { MACHINE_PROOF_SIZE = 64 };
// Whose key is this? *returned*; NULL: no machine's.
char *machine_folder_owner(machine_folder_t *f, const char *public_key,
                           char ret_proof[static MACHINE_PROOF_SIZE]);
bool machine_folder_proves(machine_folder_t *f, const char *name, const char *proof);
