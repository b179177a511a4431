// gotemplate - Go's text templates over an object, as `kubectl get -o go-template=…` takes them.
//
//     {{range .items}}{{.metadata.name}}{{"\n"}}{{end}}
//     {{if gt (len .spec.ports) 1}}many{{else}}one{{end}}   {{index .data "tls.key" |
//     base64decode}}
//
// Every construct of Go's text/template and kubectl's own functions `exists` and `base64decode`.
// Not there: `call`, and methods, which objects do not have.
#pragma once
#include "runtime/api/tree/node.h"

// ERR_INVALID: the template cannot be read, or not be applied to this object.
err_t gotemplate_print(arena_t *arena, const char *template_, const node_t *root, text_t *out,
                       why_t *why) MUST_USE;
