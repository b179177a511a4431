// deleted_copies - lists, reads and erases the copies of deleted objects (deleted.h). Pure.
#pragma once
#include "actors/shared/restore/deleted.h"
#include "actors/shared/restore/restore_client.h"
#include "actors/shared/restore/restore_object.h"

typedef struct {
    deleted_copy_t *at; // the oldest first
    size_t len;
} deleted_copies_t;

err_t deleted_copies_list(restore_client_t *c, deleted_copies_t *ret, why_t *why) MUST_USE;
// Returns the `place` in the `id` of a copy.
const char *deleted_copies_place(const char *id);
// Returns "deployment.apps/web", as it can be typed.
const char *deleted_copies_name(const restore_client_t *c, const deleted_copy_t *copy);
// Fails if the scheme lacks its kind.
err_t deleted_copies_read(restore_client_t *c, const char *id, restore_object_t *ret,
                          why_t *why) MUST_USE;
// Erases them in this order.
err_t deleted_copies_erase(restore_client_t *c, const char **ids, size_t len, why_t *why) MUST_USE;
