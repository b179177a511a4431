#include "cli/troupectl/ctl.h"
#include "runtime/api/codec/codec.h"
#include "runtime/base/map.h"
#include "runtime/base/wait.h"
#include "runtime/format/number.h"
#include "troupe/actors.pb-c.h"

static void say_nothing_found(const ctl_t *ctl, const targets_t *targets) {
    bool any_namespaced = false;
    for (size_t i = 0; i < targets->len; i++) any_namespaced |= targets->at[i].kind->namespaced;
    if (any_namespaced && !ctl->o.all_namespaces)
        fprintf(stderr, "No resources found in %s namespace.\n", ctl_namespace(ctl));
    else
        fprintf(stderr, "No resources found\n");
}

// ---- watching ----------------------------------------------------------------------------------

typedef struct {
    ctl_t *ctl;
    const kind_t *kind;
    const char *name;
} watching_t;

static bool print_change(void *arg, Api__WatchEvent__Type type, ProtobufCMessage *obj,
                         int64_t revision) {
    watching_t *w = arg;
    if (w->name && !streq(w->name, or_empty(object_meta_read(obj)->name))) return true;
    bool printed = print_objects(w->ctl, w->kind, &obj, 1, false) == 0;
    return printed && fflush(stdout) == 0; // nobody reads any more: the end
}

// ---- watching actors ----------------------------------------------------------------------------
// They are not stored, so the server has no changes to send: they are listed again and again. Their
// counters always change; a row is printed when an actor is new, moved, or in another state.

enum { LOOK_EVERY_S = 1 };

static char *state_of(const ProtobufCMessage *obj) {
    const Actors__ActorStatus *status = ((const Actors__Actor *)obj)->status;
    if (!status) return str_dup("");
    return str_printf("%s %s %lld %lld", or_empty(status->process), or_empty(status->state),
                      (long long)status->incarnation, (long long)status->epoch);
}

static err_t print_changed_actors(watching_t *w, const target_t *target, map_t *states,
                                  bool is_first, failure_t *failure) {
    objects_t found;
    err_t err = ctl_list(w->ctl, w->kind, target->ns, w->ctl->o.selector, w->ctl->o.field_selector,
                         &found, failure);
    for (size_t i = 0; !err && i < found.len; i++) {
        char *state = state_of(found.at[i]);
        char *old = map_put(states, or_empty(object_meta_read(found.at[i])->name), state);
        bool is_changed = !is_first && !(old && streq(old, state));
        free(old);
        if (is_changed && !print_change(w, API__WATCH_EVENT__TYPE__MODIFIED, found.at[i], 0))
            err = ERR_CANCELLED;
    }
    return err;
}

static int watch_actors(ctl_t *ctl, const target_t *target) {
    watching_t watching = {ctl, target->kind, target->name};
    map_t states = {0};
    failure_t failure;
    err_t err = ERR_OK;
    arena_t kept = ctl->arena; // each round has an arena of its own: a watch may run for days
    for (bool is_first = true; !err; is_first = false) {
        ctl->arena = (arena_t){0};
        err = print_changed_actors(&watching, target, &states, is_first, &failure);
        arena_done(&ctl->arena);
        if (!err) wait_for(LOOK_EVERY_S * 1000);
    }
    ctl->arena = kept;
    size_t at = 0;
    void *state;
    while (map_next(&states, &at, NULL, &state)) free(state);
    map_done(&states);
    return err == ERR_CANCELLED ? 0 : refuse_failure(&failure);
}

static int watch_from(ctl_t *ctl, const target_t *target, int64_t revision) {
    if (target->kind->type == &actors__actor__descriptor) return watch_actors(ctl, target);
    watching_t watching = {ctl, target->kind, target->name};
    failure_t failure;
    err_t err = ctl_watch(ctl, target->kind, target->ns, ctl->o.selector, ctl->o.field_selector,
                          revision, 0, print_change, &watching, &failure);
    return err ? refuse_failure(&failure) : 0;
}

// ---- listing -----------------------------------------------------------------------------------

// Objects of consecutive targets of one kind are shown together.
typedef struct {
    const kind_t *kind;
    VEC(ProtobufCMessage *) objs;
    int64_t revision;
} batch_t;
typedef VEC(batch_t) batches_t;

static int fetch(ctl_t *ctl, const target_t *target, batch_t *batch) {
    failure_t failure;
    if (target->name) {
        ProtobufCMessage *obj;
        if (ctl_get_part(ctl, ctl->o.subresource, &batch->kind, target->ns, target->name, &obj,
                         &failure))
            return ctl->o.ignore_not_found && failure.err == ERR_NOT_FOUND
                       ? 0
                       : refuse_failure(&failure);
        vec_push(&batch->objs, obj);
        int64_t revision = 0;
        if (number_parse(or_empty(object_meta_read(obj)->resourceversion), 0, INT64_MAX, &revision))
            batch->revision = revision;
        return 0;
    }
    objects_t found;
    if (ctl_list(ctl, target->kind, target->ns, ctl->o.selector, ctl->o.field_selector, &found,
                 &failure))
        return refuse_failure(&failure);
    for (size_t i = 0; i < found.len; i++) vec_push(&batch->objs, found.at[i]);
    batch->revision = found.revision;
    return 0;
}

// Tables stand one below the other, one for each kind.
static int print_tables(ctl_t *ctl, const batches_t *batches) {
    size_t shown = 0;
    if (batches->len > 1) ctl->o.show_kind = true;
    for (size_t i = 0; i < batches->len; i++) {
        const batch_t *b = &batches->at[i];
        if (b->objs.len == 0) continue;
        if (shown++) putchar('\n');
        int code = print_objects(ctl, b->kind, b->objs.at, b->objs.len, true);
        if (code) return code;
    }
    return 0;
}

// Other formats get one list of all objects. A watch prints each object as it will print changes.
static int print_documents(ctl_t *ctl, const batches_t *batches, bool single) {
    VEC(typed_object_t) all = {0};
    int code = 0;
    for (size_t i = 0; i < batches->len; i++)
        for (size_t o = 0; o < batches->at[i].objs.len; o++)
            vec_push(&all, ((typed_object_t){batches->at[i].kind, batches->at[i].objs.at[o]}));
    for (size_t i = 0; i < all.len && ctl->watch_table && !code; i++)
        code = print_mixed(ctl, &all.at[i], 1, false);
    if (!ctl->watch_table && (all.len || !single))
        code = print_mixed(ctl, all.at, all.len, !single);
    vec_done(&all);
    return code;
}

int cmd_get(ctl_t *ctl) {
    targets_t targets;
    if (ctl->o.raw) return get_raw(ctl);
    if (ctl->words.len == 1 && streq(ctl->words.at[0], "deadletters")) return cmd_dead_letters(ctl);
    int code = 0, worst = 0;
    if (ctl->o.filenames.len)
        worst = targets_from_files(ctl, &targets) ? 0 : EXIT_FAILED;
    else if (!targets_parse(ctl, 0, &targets))
        return EXIT_FAILED;
    for (size_t i = 0; ctl->o.subresource && i < targets.len; i++)
        if (!targets.at[i].name)
            return refuse("subresource cannot be used when bulk resources are specified");
    bool watches = ctl->o.watch || ctl->o.watch_only;
    if (watches && targets.len != 1)
        return refuse("you may only specify a single resource type, or one object, with --watch");
    bool single = targets.len == 1 && targets.at[0].name;
    batches_t batches = {0};
    for (size_t i = 0; i < targets.len; i++) {
        if (i == 0 || targets.at[i].kind != targets.at[i - 1].kind)
            vec_push(&batches, ((batch_t){.kind = targets.at[i].kind}));
        code = fetch(ctl, &targets.at[i], &batches.at[batches.len - 1]);
        if (code) worst = code; // the others are still shown
    }
    size_t found = 0;
    table_state_t table = {0};
    if (watches) ctl->watch_table = &table;
    for (size_t i = 0; i < batches.len; i++) found += batches.at[i].objs.len;
    if (!ctl->o.watch_only && (!worst || found))
        code = output_is_table(ctl) ? print_tables(ctl, &batches)
                                    : print_documents(ctl, &batches, single);
    if (!found && !worst && !watches && output_is_table(ctl) && !ctl->o.ignore_not_found)
        say_nothing_found(ctl, &targets);
    int64_t revision = batches.len ? batches.at[0].revision : 0;
    for (size_t i = 0; i < batches.len; i++) vec_done(&batches.at[i].objs);
    vec_done(&batches);
    if (worst || code) return worst ? worst : code;
    return watches ? watch_from(ctl, &targets.at[0], revision) : 0;
}
