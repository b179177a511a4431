// make_data - config maps and secrets from what --from-literal, --from-file and --from-env-file
// give. Pure: files are read by the caller.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/bytes.h"
#include "runtime/base/vec.h"
#include "runtime/base/why.h"

typedef struct {
    const char *key;
    bytes_t value;
} data_t;
typedef VEC(data_t) datas_t;

// ERR_EXISTS: the key is there already.
err_t data_add(datas_t *datas, const char *key, bytes_t value, why_t *why) MUST_USE;
err_t data_add_literal(arena_t *arena, datas_t *datas, const char *literal, why_t *why) MUST_USE;
// Lines KEY=VALUE; empty ones and comments are passed over.
err_t data_add_env(arena_t *arena, datas_t *datas, const char *text, why_t *why) MUST_USE;

Core__ConfigMap *make_config_map(arena_t *arena, const char *name, const datas_t *datas);
Core__Secret *make_secret(arena_t *arena, const char *name, const char *type, const datas_t *datas);
