#include "actors/controllers/workloads/history_plan.h"
#include "actors/controllers/workloads/revisions.h"
#include "runtime/api/helpers/revision.h"
#include "runtime/api/message/msg.h"

static const char *const hash_labels[] = {"controller.kubernetes.io/hash", HISTORY_POD_LABEL};

const char *history_hash(const Apps__ControllerRevision *revision) {
    for (size_t i = 0; i < LENGTH_OF(hash_labels); i++) {
        const char *hash = object_label(&revision->base, hash_labels[i]);
        if (hash) return hash;
    }
    return "";
}

static bool is_of(arena_t *arena, const Apps__ControllerRevision *revision,
                  const Core__PodTemplateSpec *template) {
    const Core__PodTemplateSpec *its = revision_template(arena, revision);
    return its && msg_equal(&its->base, &template->base);
}

// ---- the plan -----------------------------------------------------------------------------------
static history_action_t *add(history_plan_t *plan, history_action_kind_t kind,
                             const Apps__ControllerRevision *revision) {
    history_action_t *a = &plan->actions[plan->actions_len++];
    *a = (history_action_t){.kind = kind, .revision = revision};
    return a;
}

static Apps__ControllerRevision *make(const history_view_t *view, arena_t *arena, int64_t number) {
    const Meta__ObjectMeta *owner = object_meta_read(view->owner),
                           *from = object_meta_read(&view->template->base);
    const char *hash = template_hash(arena, view->template, view->collisions);
    Apps__ControllerRevision *made =
        MSG_NEW(arena, Apps__ControllerRevision, apps__controller_revision__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &made->base);
    meta->name = hashed_name(arena, owner->name, hash);
    meta->namespace_ = owner->namespace_;
    meta->labels = from->labels;
    meta->n_labels = from->n_labels;
    meta->annotations = owner->annotations;
    meta->n_annotations = owner->n_annotations;
    object_set_label(arena, &made->base, view->hash_label, hash);
    meta->n_ownerreferences = 1;
    meta->ownerreferences = ARENA_NEW(arena, Meta__OwnerReference *);
    meta->ownerreferences[0] = controller_reference(arena, "apps/v1", view->owner_kind, owner);
    made->data = revision_data(arena, view->template);
    made->has_revision = true;
    made->revision = number;
    return made;
}

static revision_entry_t entry_of(const Apps__ControllerRevision *revision) {
    const Meta__ObjectMeta *meta = object_meta_read(&revision->base);
    return (revision_entry_t){.entry = revision,
                              .name = meta->name,
                              .revision = revision->revision,
                              .created_ms = time_wall_ms(meta->creationtimestamp)};
}

void history_plan(const history_view_t *view, arena_t *arena, history_plan_t *ret_plan) {
    const selector_t *selector;
    *ret_plan = (history_plan_t){
        .actions = ARENA_ARRAY(arena, history_action_t, view->revisions_len * 2 + 1),
        .own = ARENA_ARRAY(arena, const Apps__ControllerRevision *, view->revisions_len + 1),
    };
    if (selector_from_message(arena, view->selector, &selector, NULL)) return;
    for (size_t i = 0; i < view->revisions_len; i++) {
        const Apps__ControllerRevision *r = view->revisions[i];
        claim_t claim = claim_of(view->owner, selector, &r->base, false);
        if (claim == CLAIM_RELEASE) add(ret_plan, HISTORY_RELEASE, r);
        if (claim == CLAIM_ADOPT) add(ret_plan, HISTORY_ADOPT, r);
        if (claim != CLAIM_OWN && claim != CLAIM_ADOPT) continue;
        ret_plan->own[ret_plan->own_len++] = r;
        bool is_later = !ret_plan->present || r->revision > ret_plan->present->revision;
        if (is_later && is_of(arena, r, view->template)) ret_plan->present = r;
    }
    revision_entry_t *all = ARENA_ARRAY(arena, revision_entry_t, ret_plan->own_len + 1);
    for (size_t i = 0; i < ret_plan->own_len; i++) {
        all[i] = entry_of(ret_plan->own[i]);
        all[i].is_current = ret_plan->own[i] == ret_plan->present;
    }
    int64_t number = revisions_number(all, ret_plan->own_len);
    if (!ret_plan->present)
        add(ret_plan, HISTORY_CREATE, NULL)->made = make(view, arena, number);
    else if (ret_plan->present->revision != number)
        add(ret_plan, HISTORY_RENUMBER, ret_plan->present)->number = number;
}

static bool is_named(const Apps__ControllerRevision *r, const char *const *in_use, size_t len) {
    const char *name = object_meta_read(&r->base)->name, *hash = history_hash(r);
    for (size_t i = 0; i < len; i++)
        if (streq(in_use[i], name) || streq(in_use[i], hash)) return true;
    return false;
}

void history_trim(history_plan_t *plan, arena_t *arena, const char *const *in_use,
                  size_t in_use_len, int32_t limit, bool counted) {
    revision_entry_t *all = ARENA_ARRAY(arena, revision_entry_t, plan->own_len + 1);
    for (size_t i = 0; i < plan->own_len; i++) {
        bool live = is_named(plan->own[i], in_use, in_use_len);
        all[i] = entry_of(plan->own[i]);
        all[i].is_current = plan->own[i] == plan->present || (live && !counted);
        all[i].is_in_use = live;
    }
    size_t spent = revisions_spent(all, plan->own_len, limit);
    for (size_t i = 0; i < spent; i++) add(plan, HISTORY_DELETE, all[i].entry);
}

void history_plan_print(const history_plan_t *plan, text_t *out) {
    static const char *const verbs[] = {[HISTORY_ADOPT] = "adopt",
                                        [HISTORY_RELEASE] = "release",
                                        [HISTORY_RENUMBER] = "renumber",
                                        [HISTORY_DELETE] = "delete"};
    for (size_t i = 0; i < plan->actions_len; i++) {
        const history_action_t *a = &plan->actions[i];
        if (a->kind == HISTORY_CREATE)
            text_addf(out, "create revision %lld\n", (long long)a->made->revision);
        else
            text_addf(out, "%s revision %s", verbs[a->kind],
                      object_meta_read(&a->revision->base)->name);
        if (a->kind == HISTORY_RENUMBER) text_addf(out, " to %lld", (long long)a->number);
        if (a->kind != HISTORY_CREATE) text_addc(out, '\n');
    }
}
