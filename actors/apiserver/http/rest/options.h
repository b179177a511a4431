// options - checks the parameters that requests of one kind share: dryRun, fieldManager, watches.
#pragma once
#include "actors/apiserver/http/rest/translate.h"

enum { QUERY_PORTS_MAX = 64 };

// A parameter that is a number; it is not touched if the client does not give it.
Meta__Status *options_int(arena_t *arena, const rest_call_t *call, const char *name,
                          int64_t *ret_value, bool *ret_given);
// Of a write; `name` as Kubernetes names these options: "CreateOptions". NULL: they are good.
Meta__Status *options_check_write(arena_t *arena, const char *name, const rest_call_t *call);
Meta__Status *options_check_delete(arena_t *arena, const Meta__DeleteOptions *options,
                                   const rest_call_t *call);
Meta__Status *options_check_list(arena_t *arena, const rest_call_t *call);
Meta__Status *options_check_watch(arena_t *arena, const rest_call_t *call);
// Which part of a pod's log is wanted: fills the fields of `logs` for it.
Meta__Status *options_read_log(arena_t *arena, const rest_call_t *call, Api__PodLogs *logs);
// Reads the parameter `ports` of a port-forward: "80,443", perhaps repeated.
Meta__Status *options_read_ports(arena_t *arena, const rest_call_t *call, Api__QueryPorts **ret);
