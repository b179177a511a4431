// join_answer - reads what a master tells a machine that joins (actors/apiserver/http/joining.h).
// Pure.
#pragma once
#include "actors/machine/admin/join_token.h"
#include "actors/machine/setup/machine_setup.h"
#include "runtime/base/text.h"

typedef struct {
    const char *cluster; // 16 hex digits
    machine_entry_t *machines;
    size_t machines_len;
    setup_file_t *files;
    size_t files_len;
    const char *settings; // see shared_settings.h; NULL: that master has none
} join_answer_t;

// All in the arena.
err_t join_answer_read(arena_t *arena, const char *json, join_answer_t *ret_answer,
                       why_t *why) MUST_USE;
// Reads the ConfigMap kube-public/cluster-info, without `server`.
err_t join_answer_info(arena_t *arena, const char *json, join_info_t *ret_info,
                       why_t *why) MUST_USE;
// Is this machine's clock near enough to the master's? Certificates are valid from five minutes
// before they were made.
err_t join_answer_clock(int64_t ahead_ms, const char *master, why_t *why) MUST_USE;
// The message of a Status; "": it is none.
const char *join_answer_message(arena_t *arena, const char *json);
