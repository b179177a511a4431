// msg_tree - makes the tree of an API message without writing and parsing its JSON.
#pragma once
#include "runtime/api/tree/node.h"
#include <protobuf-c/protobuf-c.h>

// Returns the tree that node_parse_json would make of the text from json_write_msg. It shares
// nothing with the message. But with `keeps_text` the fields of managedFields stay the message's
// text, as in node_outline.h.
node_t *msg_tree(arena_t *arena, const ProtobufCMessage *msg, bool keeps_text);
