// kyaml - a tree as KYAML: YAML in braces, with every string in quotes, as `kubectl -o kyaml`
// prints it.
#pragma once
#include "runtime/api/tree/node.h"

void kyaml_write(const node_t *n, text_t *out); // one document, with its "---"
