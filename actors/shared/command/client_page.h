// client_page - reads a page of a node's kubelet through the API server.
#pragma once
#include "actors/shared/command/client.h"
#include "runtime/base/text.h"

// Appends the page, such as "/healthz", and returns its HTTP status; 0: there is no answer. Unless
// the status is 200, `ret_failure` has the cause; its `err` is set if the API server gave it.
int client_page_read(client_t *client, const char *node, const char *page, text_t *ret_body,
                     failure_t *ret_failure) MUST_USE;
