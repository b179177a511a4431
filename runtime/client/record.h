// record - an object as of one revision: immutable, counted, read by any thread.
//
// Many follow the same objects: the kubelet its pods, the scheduler and the controllers all of
// them, five thousand simulated nodes theirs. What they receive is unpacked once in a process, and
// lies there once: who reads the same bytes again is given the record that exists. Nobody owns that
// table; a record leaves it with its last reference.
//
// Objects of one owner are much the same: a Deployment's pods but for names, nodes and times. So a
// record holds what it has by itself, and for the rest a reference to a whole one, its `like`.
#pragma once
#include "runtime/api/message/msg.h"

// One object as of one revision. Immutable; keep it with record_ref, on any thread.
typedef struct record {
    _Atomic uint32_t refs;
    uint32_t borrowers;                  // how many were made with it as their `like`
    int64_t revision;                    // metadata.resourceVersion
    const char *key;                     // "ns/name", or "name" for kinds without namespace
    const char *namespace_, *name, *uid; // "" when unset
    const ProtobufCMessage *object;      // of the kind's message
    struct record *like;                 // holds what both have the same; NULL: this one is whole
    uint64_t shared, kin; // its places among the process' records and whole ones; 0: none
    arena_t arena;        // holds all of it, the record too
} record_t;
record_t *record_ref(const record_t *r); // NULL stays NULL
void record_unref(record_t **r);
#define RECORD_AS(c_type, record) ((const c_type *)(record)->object)
// A record by hand (tests, replies). *returned*, one reference. The object is copied.
record_t *record_new(const ProtobufCMessage *object) MUST_USE;

// What a record keeps of an object; the result may share parts with it. NULL: all.
typedef ProtobufCMessage *(*record_form_fn)(arena_t *arena, const ProtobufCMessage *obj);
// The record of a packed object, as an API server sent it: the one that somebody else in this
// process holds already, or a new one. *returned*, one reference. Errors: msg_unpack's.
err_t record_read(const ProtobufCMessageDescriptor *type, record_form_fn form, bytes_t packed,
                  arena_t *scratch, record_t **ret_record, why_t *why) MUST_USE;

typedef struct {
    const record_t *const *at;
    size_t len;
} records_t;

// Changes as they travel inside a process, attached to a chunk of a watch (blob_with).
typedef struct {
    int64_t gone_at; // revision of its deletion: the record is its last state; 0: it is there
    record_t *record;
} record_change_t;
typedef struct {
    size_t len;
    record_change_t at[];
} record_changes_t;
record_changes_t *record_changes_new(size_t len) MUST_USE; // to be filled: one reference each
void record_changes_drop(void *changes);
