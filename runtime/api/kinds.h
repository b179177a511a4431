// kinds - what a kind of API objects is: names, verbs, its message, and the functions and paths
// that make it what it is. docs/dev/kinds.md says how to add one.
#pragma once
#include "k8s/meta_v1.pb-c.h"
#include "runtime/api/errors.h"
#include "runtime/api/message/msg.h"

typedef struct kind kind_t;
typedef struct scheme scheme_t; // scheme.h
typedef struct page page_t;     // describe/page.h
typedef enum {
    STRATEGY_CREATE_ON_UPDATE = 1 << 0,     // PUT of a missing object creates it
    STRATEGY_UNCONDITIONAL_UPDATE = 1 << 1, // PUT without resourceVersion is taken
    STRATEGY_HAS_STATUS = 1 << 2,           // has a status subresource; main PUT ignores status
    STRATEGY_HAS_GENERATION = 1 << 3,       // metadata.generation moves with spec
    STRATEGY_GRACEFUL_DELETE = 1 << 4,      // pods: deletion in two steps
    STRATEGY_EXPIRES = 1 << 5,              // events: kept for the time that the API server is told
    STRATEGY_NOT_STORED = 1 << 6,           // actors: the processes are asked, the store has none
    STRATEGY_NAMED_BY_NODE = 1 << 7, // a kubelet writes only the object that has its node's name
    STRATEGY_ORPHANS = 1 << 8,       // a deletion leaves what it owns, if the client says nothing
    STRATEGY_RETURNS_DELETED = 1 << 10, // the answer to a deletion is the object, not a Status
    STRATEGY_ANSWERED = 1 << 11,        // reviews: a creation is a question, nothing is stored
    STRATEGY_UNSERVED = 1 << 12, // custom: clients cannot ask for it, but objects are stored so
    STRATEGY_ENDING = 1 << 13,   // custom: its definition is being deleted, nothing new is made
} strategy_flag_t;

// What a Table says of a column: its cells are texts, or numbers; Kubernetes declares some columns
// of numbers as texts (COLUMN_COUNT). Cells of booleans are "true" and "false", but one column
// declared so has texts, "True" and "False" (COLUMN_TRUTH).
typedef enum {
    COLUMN_TEXT,
    COLUMN_COUNT,
    COLUMN_INTEGER,
    COLUMN_BOOLEAN,
    COLUMN_TRUTH,
    COLUMN_NUMBER,
    COLUMN_DATE
} column_type_t;

typedef struct {
    const char *name, *description;
    int priority; // 0: always; 1: only with -o wide
    // The cell's text; `now_wall_ms` for ages. Text lives in the arena.
    const char *(*cell)(arena_t *arena, const ProtobufCMessage *obj, int64_t now_wall_ms);
    column_type_t type;
    // Of a custom kind, in place of `cell`: where the value stands (jsonpath.h).
    const char *path, *format;
} column_t;

// A resource below an object: "pods/binding", "deployments/scale".
typedef struct {
    const char *name;   // NULL ends an array of them
    const char *verbs;  // separated by spaces
    const kind_t *body; // what it takes and answers; NULL: the object itself
    bool is_stream;     // passed on to the node's kubelet: no request that the store answers
    // Of an update through it, where that differs from an update of the status: what `obj` takes
    // from `old`, and all that is wrong. NULL: prepare_status, validate_status.
    void (*prepare)(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old);
    void (*validate)(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                     field_errors_t *errors);
    const char *options; // the kind that discovery names: of its parameters; NULL: that of `body`
} subresource_t;

// Where the scale subresource finds its fields; as a CustomResourceDefinition tells it. Paths begin
// with a dot (msg_text_at). The selector is a LabelSelector, or a text.
typedef struct {
    const char *spec_replicas, *status_replicas, *label_selector;
} scale_paths_t;

// Pointers to functions may be NULL: nothing to do for this kind. `defaults` works on this very
// version; prepare and validate work on the stored one: convert first, then ask kind_stored(k).
// An object that was prepared with `old` may share parts with it and must not outlive it.
struct kind {
    const char *group, *version, *name; // "apps", "v1", "Deployment"
    const char *plural, *singular;
    const char *short_names; // separated by spaces; NULL: none
    const char *categories;  // "all"
    const char *verbs;       // separated by spaces
    bool namespaced;
    unsigned strategy; // strategy_flag_t bits
    const ProtobufCMessageDescriptor *type;
    const ProtobufCMessageDescriptor *list_type;
    // Several versions of a kind are stored as one: NULL here means that this row is the stored
    // one. Which stored kind, and the conversions between this version and it.
    const kind_t *stored_as;
    ProtobufCMessage *(*to_stored)(arena_t *arena, const ProtobufCMessage *obj);
    ProtobufCMessage *(*from_stored)(arena_t *arena, const ProtobufCMessage *obj);
    const char *storage_prefix; // "pods", "deployments": /registry/<prefix>/[ns/]name
    void (*defaults)(arena_t *arena, ProtobufCMessage *obj);
    // All causes at once. `old` is NULL on create. A version that is not the stored one may have
    // rules for what is asked in it, in place of the stored one's; it gets stored objects, too.
    void (*validate)(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                     field_errors_t *errors);
    void (*validate_status)(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                            field_errors_t *errors);
    // What a client should know about an object that is taken as it is. `old` is NULL on create.
    void (*warn)(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *warnings);
    const char *deprecated; // every answer warns with this text; NULL: it does not
    // What a client may not set is reset here, before validation.
    void (*prepare_create)(arena_t *arena, ProtobufCMessage *obj);
    void (*prepare_update)(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old);
    // The same for an update of the status alone: everything else comes from `old`.
    void (*prepare_status)(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old);
    // Field selectors beyond metadata.name and metadata.namespace; JSON paths separated by spaces,
    // each perhaps behind another name that selectors have for it: "status.successful=status.x".
    const char *selectable_fields;
    void (*describe)(page_t *page, const ProtobufCMessage *obj); // NULL: field by field
    const column_t *columns;           // ends with a row whose name is NULL; NULL: Name and Age
    const subresource_t *subresources; // ends with a row whose name is NULL; NULL: none
    const scale_paths_t *scale;        // NULL: no scale subresource
    // One field by which lists and watches often select, and the API server's cache finds objects.
    const char *indexed_field;
    const char *pod_selector; // path of the selector (of either form) of the pods behind an object
    const char *pod_template; // path of the template of its pods
    const char *rollout;      // what `rollout` can do with it, separated by spaces; NULL: nothing
    // Deletion. Names that must stay, separated by spaces; finalizers outside of the metadata; what
    // changes in an object whose deletion has to wait; and how many seconds it is given, where
    // `asked_s` is NULL or what the client wants (with STRATEGY_GRACEFUL_DELETE; 0: none).
    const char *undeletable;
    bool (*has_finalizers)(const ProtobufCMessage *obj);
    void (*begin_deletion)(arena_t *arena, ProtobufCMessage *obj);
    int64_t (*grace_s)(const ProtobufCMessage *obj, const int64_t *asked_s);
};

// Each compiled kind by its name: `pod_kind`, `deployment_kind`, `scale_kind`.
#define KIND(name) extern const kind_t name##_kind;
#define BODY(name) KIND(name)
#include "runtime/api/kinds/list.h"
#undef KIND
#undef BODY

extern const scheme_t scheme_compiled; // of these
// Of the compiled kinds alone, for tests and where nothing else can come; who handles arbitrary
// kinds is given a scheme (scheme.h has the same questions, and what they mean).
const kind_t *kind_find(const char *group, const char *version, const char *name);
const kind_t *kind_by_plural(const char *group, const char *version, const char *plural);
const kind_t *kind_by_api_version(const char *api_version, const char *name);
const kind_t *kind_by_typed_name(const char *typed);
const kind_t *kind_at(size_t i);
static inline const kind_t *kind_stored(const kind_t *k) { return k->stored_as ? k->stored_as : k; }
const char *kind_api_version(arena_t *arena, const kind_t *k); // "v1", "apps/v1"
// "deployments.apps", "pods": as error texts and -o name (singular: "deployment.apps") name it.
const char *kind_qualified_plural(arena_t *arena, const kind_t *k);
// Returns true for a beta version of a compiled kind that has a stable one. Kubernetes serves none.
bool kind_is_removed(const kind_t *k);
const char *kind_qualified_singular(arena_t *arena, const kind_t *k);
// The compiled kind whose message this is; NULL: none, or a custom one. An object's kind travels
// with it: this is for tests, which build objects by hand.
const kind_t *kind_of(const ProtobufCMessage *obj);
bool kind_is_custom(const kind_t *k); // its objects are Custom__Object
// The kind's columns, or those that every kind has. Never NULL.
const column_t *kind_columns(const kind_t *k);
const char *column_type_name(column_type_t type); // "string", "integer", "date"
// The text of a cell. NULL: the object has no such value.
const char *column_cell(arena_t *arena, const column_t *column, const ProtobufCMessage *obj,
                        int64_t now_wall_ms);
const subresource_t *kind_subresource(const kind_t *k, const char *name); // NULL: it has none
// Is `word` one of the blank-separated words of `list` (short names, verbs, categories)?
bool kind_has_word(const char *list, const char *word);
bool kind_has_word_n(const char *list, const char *word, size_t len);

// Every object's metadata is its field 1; made when missing.
Meta__ObjectMeta *object_meta(arena_t *arena, ProtobufCMessage *obj);
const Meta__ObjectMeta *object_meta_read(const ProtobufCMessage *obj); // never NULL: an empty one
// Labels and annotations are sorted, unique entry lists.
const char *object_label(const ProtobufCMessage *obj, const char *key); // NULL: none
const char *object_annotation(const ProtobufCMessage *obj, const char *key);
void object_set_label(arena_t *arena, ProtobufCMessage *obj, const char *key,
                      const char *value); // NULL removes
void object_set_annotation(arena_t *arena, ProtobufCMessage *obj, const char *key,
                           const char *value);
// The owner that controls this object; NULL: none.
const Meta__OwnerReference *object_controller(const ProtobufCMessage *obj);

// Time is kept in whole seconds, as Kubernetes keeps it; MicroTime in microseconds.
Meta__Time *time_new(arena_t *arena, int64_t wall_ms);
int64_t time_wall_ms(const Meta__Time *t); // 0: unset
Meta__MicroTime *microtime_new(arena_t *arena, int64_t wall_ms);
int64_t microtime_wall_ms(const Meta__MicroTime *t);

// The stored form is Kubernetes' own: "k8s\0", then a runtime.Unknown that holds apiVersion, kind
// and the packed object.
blob_t *object_encode_stored(const kind_t *k, const ProtobufCMessage *obj) MUST_USE; // *returned*
void *object_decode_stored(arena_t *arena, const kind_t *k,
                           bytes_t value) MUST_USE; // NULL: corrupt, or another kind
bytes_t object_stored_packed(bytes_t value); // the packed object inside, borrowed; at NULL: corrupt
bytes_t object_stored_of(const kind_t *k, bytes_t value); // … if it is of this kind
bytes_t object_stored_version(bytes_t value);             // "v1" of "apps/v1"; at NULL: corrupt
