// selector - label selectors ("a=b,c!=d,e in (f,g),!h", LabelSelector messages) and field selectors
// ("spec.nodeName=x,status.phase!=Running").
#pragma once
#include "runtime/api/kinds.h"

typedef struct selector selector_t; // parsed; lives in its arena; immutable
err_t selector_parse(arena_t *arena, const char *text, const selector_t **ret_sel,
                     why_t *why) MUST_USE; // "" selects all
err_t selector_from_message(arena_t *arena, const Meta__LabelSelector *msg,
                            const selector_t **ret_sel,
                            why_t *why) MUST_USE; // NULL selects nothing, empty all
bool selector_matches(const selector_t *sel, const ProtobufCMessage *obj); // on metadata.labels
bool selector_matches_labels(const selector_t *sel, Meta__ObjectMeta__LabelsEntry *const *labels,
                             size_t len);
// Of a packed object (packed.h). Only the labels that it names are copied, into the arena.
bool selector_matches_packed(arena_t *arena, const selector_t *sel, bytes_t packed);
// Returns true if the object is better unpacked once than searched for each selector.
bool selector_has_many_labels(bytes_t packed);
const char *selector_text(arena_t *arena, const Meta__LabelSelector *msg); // as columns print it
// The selector that stands in an object at `path` (of kind_t: pod_selector, scale), as a text: of a
// LabelSelector, a map of labels, or a text. NULL: unset.
const char *selector_text_at(arena_t *arena, const ProtobufCMessage *obj, const char *path);

typedef struct field_selector field_selector_t;
// Only metadata.name, metadata.namespace and the kind's selectable_fields are taken.
err_t field_selector_parse(arena_t *arena, const kind_t *k, const char *text,
                           const field_selector_t **ret_sel, why_t *why) MUST_USE;
bool field_selector_matches(const field_selector_t *sel, const ProtobufCMessage *obj);
