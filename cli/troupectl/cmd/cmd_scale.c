#include "cli/troupectl/ctl.h"
#include "runtime/api/codec/codec.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/number.h"

typedef struct {
    int64_t replicas, current; // current -1: any
} wish_t;

// A merge patch that sets the number at `path` (".spec.replicas"). `revision` NULL: of any state.
static bytes_t patch_of(arena_t *arena, const char *path, int64_t replicas, const char *revision) {
    text_t patch = {.arena = arena};
    size_t depth = 0;
    for (const char *at = path; *at; at += strcspn(at, "."), depth++) {
        at++;
        text_addc(&patch, '{');
        if (!depth && revision) json_addf(&patch, "'metadata':{'resourceVersion':'%s'},", revision);
        json_write_string(&patch, at, strcspn(at, "."));
        text_addc(&patch, ':');
    }
    text_addf(&patch, "%lld", (long long)replicas);
    while (depth--) text_addc(&patch, '}');
    return bytes_of_str(text_str(&patch));
}

// The revision at which the object has as many replicas as --current-replicas says. 0: it has.
static int check_current(ctl_t *ctl, const target_t *target, int64_t wanted,
                         const char **ret_revision) {
    const kind_t *k = kind_stored(target->kind);
    ProtobufCMessage *now;
    failure_t failure;
    int64_t have = 0;
    if (ctl_get_part(ctl, "scale", &k, target->ns, target->name, &now, &failure))
        return refuse_failure(&failure);
    *ret_revision = object_meta_read(now)->resourceversion;
    (void)msg_int_at(now, "spec.replicas", &have); // unset: 0
    if (have == wanted) return 0;
    return refuse("Expected replicas to be %lld, was %lld", (long long)wanted, (long long)have);
}

// A controller that writes the status between the check and the patch is no reason to fail.
static int scale(ctl_t *ctl, const target_t *target, ProtobufCMessage *obj, void *arg) {
    enum { ATTEMPTS_MAX = 50 };
    const wish_t *wish = arg;
    const kind_t *k = target->kind;
    const scale_paths_t *paths = k->scale ? k->scale : kind_stored(k)->scale;
    if (!paths)
        return refuse("%s \"%s\" cannot be scaled: its kind has no subresource scale", k->name,
                      target->name);
    failure_t failure;
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
        const char *revision = NULL;
        int code = wish->current < 0 ? 0 : check_current(ctl, target, wish->current, &revision);
        if (code) return code;
        ProtobufCMessage *made;
        err_t err = ctl_patch(ctl, k, target->ns, target->name, API__PATCH__TYPE__MERGE,
                              patch_of(&ctl->arena, paths->spec_replicas, wish->replicas, revision),
                              NULL, &made, &failure);
        if (!err) return print_done(ctl, k, made, "scaled");
        if (err != ERR_CONFLICT) break;
    }
    return refuse_failure(&failure);
}

int cmd_scale(ctl_t *ctl) {
    wish_t wish = {.current = -1};
    if (!ctl->o.replicas || !number_parse(ctl->o.replicas, 0, INT32_MAX, &wish.replicas))
        return refuse(
            "the --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0");
    if (ctl->o.current_replicas &&
        !number_parse(ctl->o.current_replicas, -1, INT32_MAX, &wish.current))
        return refuse("invalid --current-replicas \"%s\"", ctl->o.current_replicas);
    size_t count;
    int code = ctl_each(ctl, 0, scale, &wish, &count);
    return code || count ? code : refuse("no objects passed to scale");
}
