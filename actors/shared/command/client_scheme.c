#include "actors/shared/command/client_scheme.h"
#include "runtime/client/kinds_reply.h"

err_t client_scheme(client_t *client, arena_t *arena, const scheme_t **ret_scheme, why_t *why) {
    Api__ListKinds list = {.base.descriptor = &api__list_kinds__descriptor, .custom_only = true};
    kinds_reply_t told = {0};
    failure_t failure;
    void *reply = NULL;
    err_t err;
    do {
        list.known = kinds_reply_state(&told);
        err = client_call(client, arena, "apiserver", &list.base, &api__kinds__descriptor, &reply,
                          &failure);
    } while (!err && kinds_reply_add(&told, reply));
    err = err ? why_set(why, err, "%s", failure.message)
              : kinds_reply_scheme(&told, &scheme_compiled, ret_scheme, why);
    kinds_reply_done(&told);
    return err;
}
