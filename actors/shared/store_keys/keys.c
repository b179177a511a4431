#include "actors/shared/store_keys/keys.h"

const char *keys_ip(arena_t *arena, const char *address) {
    return arena_printf(arena, "/troupe/alloc/ip/%s", address);
}

const char *keys_port(arena_t *arena, int32_t port) {
    return arena_printf(arena, KEYS_PORTS "%d", port);
}

const char *keys_machine_key(arena_t *arena, const char *public_key) {
    return arena_printf(arena, "/troupe/alloc/machine-key/%s", public_key);
}

const char *keys_epoch(arena_t *arena, const char *role) {
    return arena_printf(arena, KEYS_EPOCHS "%s", role);
}

const char *keys_continue_print(arena_t *arena, int64_t revision, const char *path) {
    return arena_printf(arena, "%lld:%s", (long long)revision, path);
}

static bool number_parse(const char *at, const char *end, int64_t *ret_number) {
    if (at == end || end - at > 18) return false;
    int64_t number = 0;
    for (; at < end; at++) {
        if (*at < '0' || *at > '9') return false;
        number = number * 10 + (*at - '0');
    }
    *ret_number = number;
    return true;
}

err_t keys_continue_parse(arena_t *arena, const char *token, int64_t *ret_revision,
                          const char **ret_path, why_t *why) {
    const char *colon = strchr(token, ':');
    int64_t revision;
    if (!colon || !number_parse(token, colon, &revision) || !colon[1] ||
        strlen(colon + 1) > KEYS_PATH_MAX)
        return why_set(why, ERR_BAD_REQUEST, "invalid continue token: continue key is not valid");
    *ret_revision = revision;
    *ret_path = arena_strdup(arena, colon + 1);
    return ERR_OK;
}

err_t revision_parse(const char *text, int64_t *ret_revision) {
    *ret_revision = 0;
    if (is_empty(text)) return ERR_OK;
    return number_parse(text, text + strlen(text), ret_revision) ? ERR_OK : ERR_MALFORMED;
}

const char *revision_print(arena_t *arena, int64_t revision) {
    return arena_printf(arena, "%lld", (long long)revision);
}

Meta__Status *keys_continue_expired(arena_t *arena, const char *after) {
    if (!after)
        return status_new(arena, 410, "Expired",
                          "The resourceVersion for the provided list is too old.");
    Meta__Status *status = status_new(arena, 410, "Expired",
                                      "The provided continue parameter is too old to display a "
                                      "consistent list result. You can start a new list "
                                      "without the continue parameter, or use the continue token "
                                      "in this response to retrieve the remainder of the "
                                      "results. Continuing with the provided token results in an "
                                      "inconsistent list - objects that were created, "
                                      "modified, or deleted between the time the first chunk was "
                                      "returned and now may show up in the list.");
    status->metadata->continue_ = keys_continue_print(arena, 0, after);
    return status;
}
