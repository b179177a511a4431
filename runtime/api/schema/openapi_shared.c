#include "runtime/api/schema/openapi_shared.h"
#include "runtime/api/tree/node_numbers.h"
#include "runtime/base/budget.h"
#include "runtime/base/map.h"
#include <pthread.h>
#include <stdatomic.h>

enum { NODES_MAX = 200 * 1000 }; // as for the body of a request

struct openapi_shared {
    size_t refs;
    const openapi_t *_Atomic schema; // NULL: not used yet
    arena_t arena;                   // holds `schema`
    size_t parsed_bytes;
    char json[];
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; // protects the map, `refs` and `arena`
static map_t by_json = {.borrows_keys = true};

static err_t parse(arena_t *arena, const char *json, const openapi_t **ret, why_t *why) {
    node_t *tree;
    err_t err = node_parse_json(arena, json, strlen(json), NODES_MAX, &tree, why);
    if (err) return err;
    node_normalize_numbers(arena, tree); // enums and defaults are compared with objects as text
    return openapi_parse(arena, tree, ret, why);
}

static err_t add_shared(const char *json, openapi_shared_t **ret, why_t *why) {
    arena_t scratch CLEANUP(arena_done) = {0};
    const openapi_t *schema;
    err_t err = parse(&scratch, json, &schema, why);
    if (err) return err;
    size_t size = strlen(json) + 1;
    *ret = mem_new(sizeof **ret + size);
    (*ret)->parsed_bytes = scratch.used;
    map_put(&by_json, memcpy((*ret)->json, json, size), *ret);
    return ERR_OK;
}

err_t openapi_shared_open(const char *json, openapi_shared_t **ret, why_t *why) {
    BUDGET_SUSPEND();
    pthread_mutex_lock(&lock);
    *ret = map_get(&by_json, json);
    err_t err = *ret ? ERR_OK : add_shared(json, ret, why);
    if (*ret) (*ret)->refs++;
    pthread_mutex_unlock(&lock);
    return err;
}

void openapi_shared_close(openapi_shared_t **shared) {
    openapi_shared_t *s = *shared;
    *shared = NULL;
    if (!s) return;
    BUDGET_SUSPEND();
    pthread_mutex_lock(&lock);
    if (!--s->refs) {
        map_remove(&by_json, s->json);
        arena_done(&s->arena);
        free(s);
    }
    if (!map_len(&by_json)) {
        map_done(&by_json);
        by_json = (map_t){.borrows_keys = true};
    }
    pthread_mutex_unlock(&lock);
}

const char *openapi_shared_json(const openapi_shared_t *shared) { return shared->json; }

const openapi_t *openapi_shared_schema(openapi_shared_t *shared) {
    const openapi_t *schema = atomic_load(&shared->schema);
    if (schema) return schema;
    BUDGET_SUSPEND();
    pthread_mutex_lock(&lock);
    if (!(schema = atomic_load(&shared->schema))) {
        arena_reserve(&shared->arena, shared->parsed_bytes);
        err_t err = parse(&shared->arena, shared->json, &schema, NULL);
        assert(!err); // add_shared has parsed it
        atomic_store(&shared->schema, schema);
    }
    pthread_mutex_unlock(&lock);
    return schema;
}
