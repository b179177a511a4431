// node_outline - reads only the upper levels of a JSON text, to change them and write it again.
#pragma once
#include "runtime/api/tree/node.h"

// Like node_parse_json without a limit. A value below `levels` maps and lists stays text if
// node_write_json_sorted would write the same bytes. Its node has the type NODE_NUMBER, because
// numbers are written as they were read. So such values may be moved and written, but not read.
// With 0 levels nothing stays text.
err_t node_parse_outline(arena_t *arena, const char *text, size_t len, int levels,
                         node_t **ret_node) MUST_USE;
