// restore_missing - `troupe restore --volumes`: has the cluster fetch the volumes that are missing
// on their nodes, and says what to do about nodes that are lost.
#include "cli/troupe/operations/restore_verb.h"

enum { CONNECT_MS = 60 * 1000 };

typedef struct {
    restore_verb_t verb; // first, for the follower's functions
    const restore_order_t *order;
    const char *awaited; // the volume whose wait was explained last, or NULL
} missing_restore_t;

static bool has_state(const Operations__OperationVolume *v, const char *state) {
    return streq(or_empty(v->state), state);
}

static void advise(missing_restore_t *r, const Operations__OperationVolume *v) {
    CLEANUP(arena_done) arena_t arena = {0};
    admin_list_t nodes = {0};
    if (streq(or_empty(r->awaited), v->name)) return;
    (void)!admin_list(r->verb.follower.client, &arena, &node_kind, NULL, "", &nodes, NULL);
    const Core__Node *node =
        object_list_find((object_list_t){.at = (const ProtobufCMessage *const *)nodes.at,
                                         .len = nodes.len},
                         "", v->node);
    if (!node)
        printf("`troupectl describe pv %s` has its name.\n", v->name);
    else if (!streq(v->node, r->verb.spec->node))
        printf("If that machine is lost, an empty one takes its place: `sudo troupe token create "
               "--replace %s` prints its line. Let this command run meanwhile.\n",
               v->node);
    printf("You may end this, and later type: sudo troupe restore --volumes%s\n", r->order->repeat);
    r->awaited = arena_strdup(r->verb.follower.arena, v->name);
}

static void explain_wait(operation_follower_t *f, const Operations__OperationStatus *status) {
    if (!streq(or_empty(status->waitingreason), OPERATION_WAIT_VOLUME_NODE)) return;
    for (size_t i = 0; i < status->n_volumes; i++) {
        const Operations__OperationVolume *v = status->volumes[i];
        if (!has_state(v, OPERATION_RUNNING)) continue;
        advise((missing_restore_t *)f, v);
        return;
    }
}

static void show(const operation_follower_t *f, const Operations__OperationStatus *status) {
    const missing_restore_t *r = (const missing_restore_t *)f;
    const Operations__OperationStatus *old = operation_status(f->op);
    for (size_t i = 0; i < status->n_volumes; i++) {
        const Operations__OperationVolume *v = status->volumes[i];
        const bool has_failed = has_state(v, OPERATION_FAILED);
        if ((!has_failed && !has_state(v, OPERATION_SUCCEEDED)) ||
            (i < old->n_volumes && !has_state(old->volumes[i], OPERATION_RUNNING)))
            continue;
        printf("%s: %s%s", v->claim, has_failed ? "FAILED: " : "", or_empty(v->message));
        if (streq(or_empty(v->reason), OPERATION_FOLDER_KEPT))
            printf("; `--only %s%s` replaces it", v->claim, r->order->repeat);
        putchar('\n');
    }
}

static err_t run(missing_restore_t *r, const location_t *l, why_t *why) {
    if (r->order->ops->dry_run)
        return store_confirm(r->order->ops,
                             "Volumes that are missing on their nodes would be fetched.", why);
    r->verb.spec->has_missingvolumes = r->verb.spec->missingvolumes = true;
    r->verb.follower.show = show;
    r->verb.follower.explain_wait = explain_wait;
    const err_t err = restore_verb_run_from(&r->verb, l, r->order, NULL, why);
    if (!err || !streq(or_empty(operation_status(r->verb.follower.op)->phase), OPERATION_FAILED))
        return err;
    return why_set(why, err,
                   "%s. Remove the cause, and type: sudo troupe restore --volumes%s\nFor a claim "
                   "that was undeleted since its last copy: sudo troupe restore --only "
                   "NAMESPACE/CLAIM",
                   or_empty(r->verb.follower.op->status->message), r->order->repeat);
}

err_t restore_missing(const location_t *l, const restore_order_t *order, why_t *why) {
    missing_restore_t r = {.order = order};
    err_t err = restore_verb_init(&r.verb, l->arena, order->ops, CONNECT_MS, why);
    if (!err) err = run(&r, l, why);
    restore_verb_done(&r.verb);
    return err;
}
