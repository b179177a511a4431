// joining - a machine asks to become part of the cluster: what it sends, whether it may, and what
// it is told. Pure.
//
//     POST /cluster/join/ROLE   {"name": "node-1", "publicKey": "…", "address": "10.0.0.21"}
//     200                       {"cluster": "16 hex digits", "machines": [{"name", "role",
//                               "address", "publicKey"}, …], "files": {"ca.key": "…", …}}
//
// `machines` are those that it connects to: masters and witnesses. `files` are the secrets that all
// masters share, for a new master only; so is "settings", a text of JSON (settings_folder.h).
// A worker's address is ignored: the request does not prove
// that its sender has the private key, and a token for workers must change no existing machine.
#pragma once
#include "runtime/api/errors.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"

// The machine that the request describes. NULL: it cannot be read; *ret_why says why.
Machines__Machine *joining_read(arena_t *arena, const char *role, bytes_t body,
                                const char **ret_why);

typedef struct {
    Machines__Machine **at;
    size_t len;
} machines_t;

typedef enum {
    JOINING_CREATE,
    JOINING_UPDATE, // it is a master or witness of the cluster, with another address now
    JOINING_DONE,   // … and nothing has changed
    JOINING_REFUSE, // the name belongs to another machine; *ret_why has the next step
} joining_step_t;
joining_step_t joining_plan(arena_t *arena, const machines_t *all, const Machines__Machine *wanted,
                            const char **ret_why);

typedef struct {
    const char *name, *text;
} joining_file_t;
// `all` is from before the machine was created. `settings` may be NULL.
void joining_answer(text_t *out, const machines_t *all, const Machines__Machine *joined,
                    uint64_t cluster_id, const joining_file_t *files, size_t files_len,
                    const char *settings);
