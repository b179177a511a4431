// rollout: status, history, undo, restart, pause and resume of what makes pods from a template.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/objects/patch_diff.h"
#include "cli/troupectl/objects/rollout_state.h"
#include "k8s/apps_v1.pb-c.h"
#include "runtime/api/print/describe.h"
#include "runtime/api/patch/patch.h"
#include "runtime/api/helpers/revision.h"
#include "runtime/base/clock.h"
#include "runtime/base/utf8.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/number.h"
#include "runtime/format/rfc3339.h"

#define REVISION_ANNOTATION     "deployment.kubernetes.io/revision"
#define CHANGE_CAUSE_ANNOTATION "kubernetes.io/change-cause"
#define RESTARTED_ANNOTATION    "kubectl.kubernetes.io/restartedAt"

// ---- status ------------------------------------------------------------------------------------

typedef struct {
    const kind_t *kind;
    const char *name;
    char last[512];
    bool done, failed;
    bool once; // --watch=false
} rollout_t;

static bool follow(void *arg, Api__WatchEvent__Type type, ProtobufCMessage *obj, int64_t revision) {
    rollout_t *r = arg;
    char text[sizeof r->last];
    if (type == API__WATCH_EVENT__TYPE__DELETED) {
        r->failed = true;
        fprintf(stderr, "error: object has been deleted\n");
        return false;
    }
    rollout_state_t state = rollout_state(r->kind, obj, text, sizeof text);
    r->done = state == ROLLOUT_DONE;
    r->failed = state == ROLLOUT_FAILED;
    if (!streq(text, r->last)) fprintf(r->failed ? stderr : stdout, "%s\n", text);
    fflush(stdout);
    memcpy(r->last, text, sizeof text);
    return !r->done && !r->failed && !r->once;
}

static int rollout_status(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj) {
    int64_t timeout_ms = 0, revision = 0;
    if (ctl->o.timeout && !parse_duration_ms(ctl->o.timeout, &timeout_ms))
        return refuse("invalid --timeout \"%s\"", ctl->o.timeout);
    rollout_t rollout = {.kind = t->kind, .name = t->name, .once = !ctl->o.watch};
    failure_t failure;
    if (!follow(&rollout, API__WATCH_EVENT__TYPE__MODIFIED, obj, 0))
        return rollout.failed ? EXIT_FAILED : 0;
    number_parse(or_empty(object_meta_read(obj)->resourceversion), 0, INT64_MAX, &revision);
    const char *selector = arena_printf(&ctl->arena, "metadata.name=%s", t->name);
    err_t err = ctl_watch(ctl, t->kind, t->ns, NULL, selector, revision, timeout_ms, follow,
                          &rollout, &failure);
    if (err == ERR_TIMEOUT) return refuse("timed out waiting for the condition");
    if (err) return refuse_failure(&failure);
    return rollout.done ? 0 : EXIT_FAILED;
}

// ---- history -----------------------------------------------------------------------------------

// A template that the object had: ReplicaSets keep those of deployments, ControllerRevisions those
// of the others.
typedef struct {
    int64_t revision;
    const kind_t *kind;
    ProtobufCMessage *keeper;
    Core__PodTemplateSpec *template;
} revision_t;
typedef VEC(revision_t) revisions_t;

static bool is_deployment(const target_t *t) { return t->kind == &deployment_kind; }

static int revision_order(const void *a, const void *b) {
    int64_t x = ((const revision_t *)a)->revision, y = ((const revision_t *)b)->revision;
    return (x > y) - (x < y);
}

static revision_t revision_of(ctl_t *ctl, const kind_t *kind, ProtobufCMessage *keeper) {
    revision_t r = {.kind = kind, .keeper = keeper};
    if (kind == &controllerrevision_kind) {
        r.revision = ((Apps__ControllerRevision *)keeper)->revision;
        r.template = revision_template(&ctl->arena, (Apps__ControllerRevision *)keeper);
    } else {
        const char *number = object_annotation(keeper, REVISION_ANNOTATION);
        if (number && !number_parse(number, 1, INT64_MAX, &r.revision)) r.revision = 0;
        r.template = ((Apps__ReplicaSet *)keeper)->spec->template_;
    }
    return r;
}

static int find_revisions(ctl_t *ctl, const target_t *t, const ProtobufCMessage *obj,
                          revisions_t *ret) {
    const kind_t *kind = is_deployment(t) ? &replicaset_kind : &controllerrevision_kind;
    objects_t all;
    failure_t failure;
    if (ctl_list(ctl, kind, t->ns, NULL, NULL, &all, &failure)) return refuse_failure(&failure);
    for (size_t i = 0; i < all.len; i++) {
        const Meta__OwnerReference *owner = object_controller(all.at[i]);
        if (!owner || !streq(or_empty(owner->uid), or_empty(object_meta_read(obj)->uid))) continue;
        revision_t r = revision_of(ctl, kind, all.at[i]);
        if (r.revision > 0 && r.template) vec_push(ret, r);
    }
    if (ret->len) qsort(ret->at, ret->len, sizeof *ret->at, revision_order);
    return 0;
}

// One revision: its pod template, as describe prints it.
static int show_revision(ctl_t *ctl, const target_t *t, const revisions_t *revisions) {
    int64_t wanted;
    if (!number_parse(ctl->o.revision, 1, INT64_MAX, &wanted))
        return refuse("revision must be a positive integer: %s", ctl->o.revision);
    for (size_t i = 0; i < revisions->len; i++) {
        const revision_t *r = &revisions->at[i];
        if (r->revision != wanted) continue;
        if (ctl->o.output) return print_objects(ctl, r->kind, &r->keeper, 1, false);
        text_t out = {.arena = &ctl->arena};
        describe_template(&ctl->arena, r->template, &out);
        printf("%s with revision #%lld\n", object_ref(ctl, t->kind, t->name), (long long)wanted);
        utf8_print_for_terminal(stdout, text_str(&out));
        return 0;
    }
    return refuse("unable to find the specified revision");
}

static int rollout_history(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj) {
    revisions_t revisions = {0};
    int code = find_revisions(ctl, t, obj, &revisions);
    if (!code && ctl->o.revision) {
        code = show_revision(ctl, t, &revisions);
    } else if (!code) {
        printf("%s \nREVISION  CHANGE-CAUSE\n", object_ref(ctl, t->kind, t->name));
        for (size_t i = 0; i < revisions.len; i++) {
            const char *cause = object_annotation(revisions.at[i].keeper, CHANGE_CAUSE_ANNOTATION);
            printf("%-9lld %s\n", (long long)revisions.at[i].revision, cause ? cause : "<none>");
        }
        printf("\n");
    }
    vec_done(&revisions);
    return code;
}

// ---- undo --------------------------------------------------------------------------------------

// --to-revision, or the one before the latest. Says why and returns NULL.
static const revision_t *choose_revision(ctl_t *ctl, const target_t *t,
                                         const revisions_t *revisions) {
    int64_t wanted = 0;
    if (ctl->o.to_revision && !number_parse(ctl->o.to_revision, 0, INT64_MAX, &wanted))
        return refuse("invalid --to-revision \"%s\"", ctl->o.to_revision), NULL;
    if (!wanted && revisions->len >= 2) return &revisions->at[revisions->len - 2];
    for (size_t i = 0; wanted && i < revisions->len; i++)
        if (revisions->at[i].revision == wanted) return &revisions->at[i];
    if (wanted)
        refuse("unable to find specified revision %lld in history", (long long)wanted);
    else if (is_deployment(t))
        refuse("no rollout history found for deployment \"%s\"", t->name);
    else
        refuse("no last revision to roll back to");
    return NULL;
}

// Annotations that belong to the deployment or to one replica set, not to the release.
static bool is_own_annotation(const char *key) {
    static const char *const own[] = {LAST_APPLIED_ANNOTATION,
                                      REVISION_ANNOTATION,
                                      "deployment.kubernetes.io/revision-history",
                                      "deployment.kubernetes.io/desired-replicas",
                                      "deployment.kubernetes.io/max-replicas",
                                      "deprecated.deployment.rollback.to"};
    for (size_t i = 0; i < LENGTH_OF(own); i++)
        if (streq(key, own[i])) return true;
    return false;
}

// The release's annotations, such as its change-cause, take the place of the present one's.
static void restore_annotations(arena_t *arena, ProtobufCMessage *obj,
                                const ProtobufCMessage *set) {
    const Meta__ObjectMeta *now = object_meta_read(obj), *then = object_meta_read(set);
    for (size_t i = now->n_annotations; i-- > 0;)
        if (!is_own_annotation(now->annotations[i]->key))
            object_set_annotation(arena, obj, now->annotations[i]->key, NULL);
    for (size_t i = 0; i < then->n_annotations; i++)
        if (!is_own_annotation(then->annotations[i]->key))
            object_set_annotation(arena, obj, then->annotations[i]->key,
                                  then->annotations[i]->value);
}

static int restore(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj, const revision_t *chosen) {
    ProtobufCMessage *wanted = msg_dup(&ctl->arena, obj);
    Core__PodTemplateSpec *template = msg_dup(&ctl->arena, &chosen->template->base);
    // Added by the controller to tell the sets apart.
    object_set_label(&ctl->arena, &template->base, "pod-template-hash", NULL);
    if (msg_equal(&template->base, msg_message_at(obj, t->kind->pod_template)))
        return print_done(ctl, t->kind, obj,
                          arena_printf(&ctl->arena,
                                       "skipped rollback (current template already matches "
                                       "revision %lld)",
                                       (long long)chosen->revision));
    rollout_set_template(wanted, template);
    if (is_deployment(t)) restore_annotations(&ctl->arena, wanted, chosen->keeper);
    const char *patch = patch_diff(&ctl->arena, t->kind, obj, wanted);
    ProtobufCMessage *made;
    failure_t failure;
    if (ctl_patch(ctl, t->kind, t->ns, t->name, API__PATCH__TYPE__STRATEGIC, bytes_of_str(patch),
                  NULL, &made, &failure))
        return refuse_failure(&failure);
    return print_done(ctl, t->kind, made, "rolled back");
}

static int rollout_undo(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj) {
    if (rollout_is_paused(obj))
        return refuse("cannot rollback a paused deployment; resume it first with 'troupectl "
                      "rollout resume' and try again");
    revisions_t revisions = {0};
    int code = find_revisions(ctl, t, obj, &revisions);
    const revision_t *chosen = code ? NULL : choose_revision(ctl, t, &revisions);
    code = chosen ? restore(ctl, t, obj, chosen) : EXIT_FAILED;
    vec_done(&revisions);
    return code;
}

// ---- restart, pause, resume --------------------------------------------------------------------

static int patch(ctl_t *ctl, const target_t *t, const char *text, const char *done) {
    ProtobufCMessage *made;
    failure_t failure;
    if (ctl_patch(ctl, t->kind, t->ns, t->name, API__PATCH__TYPE__MERGE, bytes_of_str(text), NULL,
                  &made, &failure))
        return refuse_failure(&failure);
    return print_done(ctl, t->kind, made, done);
}

static int rollout_restart(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj) {
    char now[TIME_TEXT_MAX];
    if (rollout_is_paused(obj))
        return refuse("%s \"%s\" can't restart paused deployment (run rollout resume first)",
                      t->kind->plural, t->name);
    return patch(ctl, t,
                 json_printf(&ctl->arena,
                             "{'spec':{'template':{'metadata':{'annotations':"
                             "{'%s':'%s'}}}}}",
                             RESTARTED_ANNOTATION, rfc3339_of_ms(clock_wall_ms(), now)),
                 "restarted");
}

static int rollout_pause(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj) {
    if (rollout_is_paused(obj))
        return refuse("%s \"%s\" is already paused", t->kind->plural, t->name);
    return patch(ctl, t, "{\"spec\":{\"paused\":true}}", "paused");
}

static int rollout_resume(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj) {
    if (!rollout_is_paused(obj)) return refuse("%s \"%s\" is not paused", t->kind->plural, t->name);
    return patch(ctl, t, "{\"spec\":{\"paused\":null}}", "resumed");
}

// ---- the command -------------------------------------------------------------------------------

typedef struct {
    const char *name;
    int (*run)(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj);
} action_t;

static int run_action(ctl_t *ctl, const target_t *target, ProtobufCMessage *obj, void *arg) {
    const action_t *action = arg;
    target_t stored = {kind_stored(target->kind), target->name, target->ns};
    failure_t failure;
    if (!kind_has_word(stored.kind->rollout, action->name))
        return refuse("no rollout %s for a %s: want a deployment%s", action->name,
                      stored.kind->name,
                      kind_has_word(statefulset_kind.rollout, action->name)
                          ? ", a stateful set or a daemon set"
                          : "");
    if (stored.kind != target->kind &&
        ctl_get(ctl, stored.kind, stored.ns, stored.name, &obj, &failure))
        return refuse_failure(&failure);
    return action->run(ctl, &stored, obj);
}

int cmd_rollout(ctl_t *ctl) {
    static const action_t actions[] = {{"status", rollout_status}, {"history", rollout_history},
                                       {"undo", rollout_undo},     {"restart", rollout_restart},
                                       {"pause", rollout_pause},   {"resume", rollout_resume}};
    if (ctl->words.len == 0)
        return refuse("want one of: status, history, undo, restart, pause, resume");
    const char *what = ctl->words.at[0];
    for (size_t i = 0; i < LENGTH_OF(actions); i++) {
        if (!streq(what, actions[i].name)) continue;
        ctl->writes_back = actions[i].run == rollout_undo;
        ctl->o.all = !ctl->o.selector; // a type alone means all of it
        return ctl_each(ctl, 1, run_action, (void *)&actions[i], NULL);
    }
    return refuse("unknown rollout command \"%s\": want status, history, undo, restart, pause or "
                  "resume",
                  what);
}
