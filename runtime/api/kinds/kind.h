// kind - what the file of a kind is made of (docs/dev/kinds.md has the recipe): the usual parts of
// a row, preparation, columns. Only the files of this folder include it.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/check.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/print/page.h"
#include "runtime/api/strict.h"

// ---- the row ------------------------------------------------------------------------------------
#define ALL_VERBS    "create delete deletecollection get list patch update watch"
#define STATUS_VERBS "get patch update"
#define PROXY_VERBS  "create delete get patch update"
enum {
    // Kubernetes' usual strategies. Most kinds take a PUT without resourceVersion.
    PLAIN = STRATEGY_UNCONDITIONAL_UPDATE,
    WITH_STATUS = PLAIN | STRATEGY_HAS_STATUS,
    WORKLOAD = WITH_STATUS | STRATEGY_HAS_GENERATION,
};
extern const subresource_t with_status[];

// ---- defaults and preparation (prepare.c) -------------------------------------------------------
typedef void kind_defaults_fn(arena_t *arena, ProtobufCMessage *obj);
typedef void kind_create_fn(arena_t *arena, ProtobufCMessage *obj);
typedef void kind_update_fn(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old);
typedef void kind_validate_fn(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                              field_errors_t *errors);
kind_defaults_fn meta_defaults;        // metadata is there
kind_defaults_fn spec_defaults;        // metadata and spec are there
kind_defaults_fn spec_status_defaults; // metadata, spec and status are there
kind_create_fn status_prepare_create;  // empties the status; sets no generation
// Of metadata alone; and with a spec, a status and a generation.
kind_create_fn plain_prepare_create, workload_prepare_create;
kind_update_fn plain_prepare_update, workload_prepare_update;
// Without a status, but with a generation that counts changes of all but the metadata.
kind_create_fn counted_prepare_create;
kind_update_fn counted_prepare_update;
// Updates of the status alone, and updates that leave it as it was.
kind_update_fn keep_spec, keep_status;
bool same_field(const ProtobufCMessage *a, const ProtobufCMessage *b, const char *name);
void raise_generation(ProtobufCMessage *obj, const ProtobufCMessage *old);
void add_finalizer(arena_t *arena, ProtobufCMessage *obj, const char *name); // if it is missing

// ---- validation (meta_validate.c) ---------------------------------------------------------------
// Reports a text that differs from the old one as immutable.
void check_unchanged(field_errors_t *e, const path_t *path, const char *value, const char *old);

// ---- columns (cells.c) --------------------------------------------------------------------------
// A cell function's head; `o` is the object as its own type.
#define CELL(name, c_type)                                                             \
    static const char *name##_of(arena_t *a, const c_type *o, int64_t now_ms);         \
    static const char *name(arena_t *a, const ProtobufCMessage *obj, int64_t now_ms) { \
        return name##_of(a, (const c_type *)obj, now_ms);                              \
    }                                                                                  \
    static const char *name##_of(arena_t *a, const c_type *o, int64_t now_ms)

#define COLUMN_NAME {"Name", "Name must be unique within a namespace.", 0, cell_name}
#define COLUMN_AGE  {"Age", "Time since the object was created.", 0, cell_age}
#define COLUMNS_END {0}
extern const column_t plain_columns[]; // Name and Age
extern const column_t dated_columns[]; // Name and "Created At": kinds without columns of their own

enum { LISTED_MAX = 3 }; // of endpoints and ports: the others are counted
// A list that shows the first few and counts the others.
typedef struct {
    text_t text;
    size_t shown, count;
} cell_list_t;
const char *cell_since(arena_t *a, int64_t wall_ms, int64_t now_ms);
const char *cell_name(arena_t *a, const ProtobufCMessage *o, int64_t now_ms);
const char *cell_age(arena_t *a, const ProtobufCMessage *o, int64_t now_ms);
const char *cell_joined(arena_t *a, const char *const *at, size_t len);
const char *cell_entries(arena_t *a, const void *entries, size_t len);
// Returns the names of the containers, or their images, separated by commas. `spec` may be NULL.
const char *cell_spec_containers(arena_t *a, const Core__PodSpec *spec, bool images);
const char *or_unknown(const char *s);
void cell_list_add(cell_list_t *list, const char *item);
const char *cell_list_text(cell_list_t *list, const char *when_empty);
static inline const char *cell_number(arena_t *a, int64_t n) {
    return arena_printf(a, "%lld", (long long)n);
}
