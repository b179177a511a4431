// node_page - `get --raw` of a page of a node's kubelet: /api/v1/nodes/NAME/proxy/PAGE.
#pragma once
#include "cli/troupectl/ctl.h"

// Appends the page, such as "/healthz". Returns an exit code, and has printed the error.
int read_node_page(ctl_t *ctl, const char *node, const char *page, text_t *ret_body);
// False: the path is another one. Else *ret_code is the exit code.
bool print_node_page(ctl_t *ctl, const char *path, int *ret_code);
