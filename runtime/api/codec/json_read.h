// json_read - a tree (of JSON or YAML) becomes a message: the reading half of the codec, shared by
// codec and patch.
#pragma once
#include "runtime/api/codec/codec.h"
#include "runtime/api/tree/node.h"

// Kubernetes has two readers, with their own words. Neither names the field of a malformed value.
typedef enum {
    READ_WORDS_WITH_FIELD, // the decoder's, and the field: "spec.hard.cpu: quantities must …"
    READ_WORDS_DECODER,    // of bodies, merge patches and JSON patches
    READ_WORDS_CONVERTER,  // of strategic merge patches
} read_words_t;

// What was wrong, in the order of the text. Errors of the two strict sorts (unknown and duplicate
// fields) are collected only when `strict`; the others always.
typedef struct {
    struct {
        uint32_t line;
        bool is_strict;   // only strict reading minds
        const char *text; // as Kubernetes says it
    } at[CODEC_ERRORS_MAX];
    size_t len, skipped; // skipped: beyond the limit
    read_words_t words;  // set by the caller
} read_errors_t;

// A map node -> a message in the arena. kind and apiVersion are passed over where Go has TypeMeta.
// NULL only past the arena's limit; errors->len says whether to trust it.
void *json_read_node(arena_t *arena, const ProtobufCMessageDescriptor *type, const node_t *node,
                     bool strict, read_errors_t *errors) MUST_USE;
// An object of this kind: of a custom one, only the fields that its schema has.
void *json_read_kind(arena_t *arena, const kind_t *k, const node_t *node, bool strict,
                     read_errors_t *errors) MUST_USE;
// Turns `managedFields: []` into `[{}]`, which clears the list: a message cannot tell an empty list
// from none. As in Kubernetes, custom objects are left out.
void json_read_reset(arena_t *arena, const node_t *node, ProtobufCMessage *obj);
// Adds a strict error for each repeated key in the tree. Returns whether there is one.
bool json_find_repeated(arena_t *arena, const node_t *node, read_errors_t *errors);
// Reads bytes as Go does from a list of numbers. False: it is no such list.
bool json_read_byte_list(arena_t *arena, const node_t *node, bytes_t *ret) MUST_USE;
// One sentence as the API server says it: the first real error, or all strict ones.
// ERR_BAD_REQUEST.
err_t read_errors_why(const read_errors_t *errors, why_t *why) MUST_USE;
