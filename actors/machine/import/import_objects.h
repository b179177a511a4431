// import_objects - the objects of the cluster that is imported, each with what becomes of it. Pure.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/vec.h"

// k3s marks each object that it makes with its owner.
#define IMPORT_OWNER_KIND "objectset.rio.cattle.io/owner-gvk"
#define IMPORT_OWNER_NAME "objectset.rio.cattle.io/owner-name"

// In the order of the report.
typedef enum {
    IMPORT_COPIED, // the short report only counts these
    IMPORT_STAYS,
    IMPORT_BUILT_IN,
    IMPORT_CHANGES,
    IMPORT_LOST
} import_verdict_t;

typedef struct {
    node_t *tree;                               // as the source has served it, then as it is stored
    const char *group, *kind, *ns, *name, *uid; // never NULL
    bool is_left_out;
    bool
        is_quiet; // Kubernetes or a controller has made it, so the report lists it only with a note
    // Set by import_store_decode.
    const kind_t *row;
    ProtobufCMessage *message;
} import_object_t;

typedef struct {
    import_verdict_t verdict;
    const import_object_t *object; // NULL: the note is about a file or a setting
    const char *subject, *text;
    const char *format; // notes with the same one are similar
} import_note_t;

typedef struct {
    arena_t *arena;
    import_object_t *at;
    size_t len;
    VEC(import_note_t) notes;
    const import_object_t *own_node; // that of this machine; NULL: the cluster runs elsewhere
} import_objects_t;

// `list` has the objects as JSON maps, each with kind and apiVersion.
import_objects_t import_objects_of(arena_t *arena, node_t *list);
void import_objects_done(import_objects_t *all);

// Kinds and patterns are separated by spaces, and may end with "*". A kind is "Kind" or
// "Kind.group".
bool import_object_is(const import_object_t *o, const char *kinds);
bool import_name_is(const char *name, const char *patterns);
// Returns true if k3s has applied the object from one of these manifests, named without ".yaml".
bool import_object_is_of_file(const import_object_t *o, const char *files);
// Returns NULL if there is none, or if it is left out.
import_object_t *import_objects_find(const import_objects_t *all, const char *kind, const char *ns,
                                     const char *name);

// A path is like "spec.claimRef.name". These return NULL or "" if a part is missing.
node_t *import_node_at(const node_t *tree, const char *path);
node_t *import_first_at(const node_t *tree, const char *path); // in a list or a map
const char *import_text_at(const node_t *tree, const char *path);
const char *import_annotation(const import_object_t *o, const char *key);
const char *import_label(const import_object_t *o, const char *key);
// Returns the value of that variable in any container of the pod.
const char *import_variable(const node_t *pod_spec, const char *name);
// Returns true if the Service has a selector, and the map has all its labels.
bool import_service_selects(const import_object_t *service, const node_t *labels);
// Makes the maps on the way. A NULL value removes the key.
void import_put(arena_t *arena, node_t *tree, const char *path, const char *key, const char *value);

void import_note(import_objects_t *all, const import_object_t *o, import_verdict_t verdict,
                 const char *format, ...) PRINTF_LIKE(4, 5);
void import_note_about(import_objects_t *all, const char *subject, import_verdict_t verdict,
                       const char *format, ...) PRINTF_LIKE(4, 5);
size_t import_count_notes(const import_objects_t *all, import_verdict_t verdict);
// Prints a line for each note with at least this verdict.
void import_report_notes(const import_objects_t *all, import_verdict_t least, text_t *out);
// Prints the notes, and then the sums. With `lists_all`, each note and each object has a line.
// Otherwise notes with one text share a line, and many similar changes of objects are counted.
void import_report(const import_objects_t *all, bool lists_all, text_t *out);
