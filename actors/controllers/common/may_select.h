// may_select - finds the objects that a changed pod may concern, with little work for each. Pure.
//
// A handler compares each changed pod with all selectors of its namespace, and no other namespace
// is served meanwhile. So large selectors and long lists of labels are not compared there. The sync
// compares them, and namespaces take turns for syncs.
#pragma once
#include "runtime/api/selector.h"

enum { MAY_SELECT_ENTRIES_MAX = 64 }; // keys and values of a selector; labels of an object

// Returns false only if the selector does not select the object. NULL selects nothing. `scratch` is
// cleared.
bool may_select(arena_t *scratch, const Meta__LabelSelector *selector,
                const ProtobufCMessage *object);
