// vars - the options that every cluster verb has: where things lie, and which node this is.
#pragma once
#include "actors/machine/settings/setting_table.h"
#include "actors/machine/topology/topology.h"

// Each macro gives rows of an option table whose struct holds a topology_vars_t called `member`.
// clang-format off
#define VARS_FOLDER_OPTIONS(type, member)                                                          \
    {"data", 0, OPTION_STRING, offsetof(type, member.data), "DIR", "data folder [/var/lib/troupe]"}, \
    {"run-dir", 0, OPTION_STRING, offsetof(type, member.run), "DIR", "sockets, pid file [/run/troupe]"}, \
    {"config-dir", 0, OPTION_STRING, offsetof(type, member.config), "DIR", "configuration files [/etc/troupe]"}
// For verbs that may work on a data folder without a last start: with its name, and its address.
#define VARS_NAME_OPTIONS(type, member)                                                            \
    VARS_FOLDER_OPTIONS(type, member),                                                             \
    {"node", 0, OPTION_STRING, offsetof(type, member.node), "NAME",                                \
     "this node's name [as before, else host name]"}
#define VARS_NODE_OPTIONS(type, member)                                                            \
    VARS_NAME_OPTIONS(type, member),                                                               \
    {"node-ip", 0, OPTION_STRING, offsetof(type, member.node_ip), "IP",                            \
     "this node's address, or auto [detected, and followed]"}
// For verbs that start a machine: also the flags of settings.h.
#define VARS_OPTIONS(type, member)                                                                 \
    VARS_NODE_OPTIONS(type, member),                                                               \
    {"settings", 0, OPTION_FAMILY, offsetof(type, member.flags), .family = setting_flag_at,        \
     .help = "Every key of config.yaml is also a flag; `troupe config explain` lists them all.\n"  \
             "Such a flag also holds for later starts, until it is given with an empty value."}
// clang-format on

// Fills in what was not given, makes paths absolute, checks name and address. The name is that of
// the last start on the data folder, else that of config.yaml. An address that no flag gave is that
// of config.yaml, or is detected again (node_address.h); --node-ip auto detects without regard to
// the last one. In the arena.
err_t vars_complete(arena_t *arena, topology_vars_t *vars, why_t *why) MUST_USE;
// Returns the command socket for a verb that only reads: `socket`, else the one in the folder
// `run`, else $TROUPE_SOCKET, else the usual one. The first two may be NULL. In the arena.
const char *vars_socket(arena_t *arena, const char *socket, const char *run);
// Returns the folder of $TROUPE_SOCKET; NULL: it is not set. In the arena.
const char *vars_socket_folder(arena_t *arena);
// Sets `run` to that folder, unless a flag names the data folder or the run folder.
void vars_follow_socket(arena_t *arena, topology_vars_t *vars);
// The data folder, also before vars_complete. In the arena.
const char *vars_data(arena_t *arena, const topology_vars_t *vars);
const char *vars_run(arena_t *arena, const topology_vars_t *vars);
const char *vars_config(arena_t *arena, const topology_vars_t *vars);
// `path` itself if it is absolute, else below the current folder. In the arena.
const char *vars_absolute(arena_t *arena, const char *path);
// RUN/troupe.pid, DATA/troupe.lock. In the arena.
const char *vars_pid_file(arena_t *arena, const topology_vars_t *vars);
const char *vars_lock_file(arena_t *arena, const topology_vars_t *vars);
// Removes all rights of group and others from a folder. A folder with the sticky bit, such as /tmp,
// is shared on purpose: it stays as it is (ERR_PERMISSION).
err_t folder_make_private(const char *path, why_t *why) MUST_USE;
