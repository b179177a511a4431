// containerd_extra - merges an administrator's file into the configuration of containerd.
//
// containerd's own `imports` is not used: before 2.0 it replaces all settings of a plugin.
#pragma once
#include "actors/kubelet/kubelet.h"
#include "runtime/base/text.h"

// Adds the keys of `extra` to `config`, or replaces their values there. Keys that Troupe depends on
// are refused. Errors name `file` and the line, and leave `config` as it was. Pure.
err_t containerd_extra_merge(const char *file, const char *extra, text_t *config,
                             why_t *why) MUST_USE;
// Reads the node's file, which need not exist, and merges it.
err_t containerd_extra_apply(const kubelet_args_t *args, text_t *config, why_t *why) MUST_USE;
