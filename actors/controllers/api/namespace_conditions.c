#include "actors/controllers/api/namespace_conditions.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"

// Equal finalizers are counted; the list is sorted.
static const char *count_finalizers(arena_t *arena, const namespace_rest_t *rests, size_t len) {
    size_t count = 0, max = 0;
    for (size_t i = 0; i < len; i++)
        for (size_t k = 0; k < rests[i].objects.len; k++)
            max += object_meta_read(rests[i].objects.at[k]->object)->n_finalizers;
    const char **all = ARENA_ARRAY(arena, const char *, max + 1);
    for (size_t i = 0; i < len; i++)
        for (size_t k = 0; k < rests[i].objects.len; k++) {
            const Meta__ObjectMeta *meta = object_meta_read(rests[i].objects.at[k]->object);
            for (size_t f = 0; f < meta->n_finalizers; f++)
                all[count++] = or_empty(meta->finalizers[f]);
        }
    str_list_sort(all, count);
    text_t out = {.arena = arena};
    for (size_t i = 0, same; i < count; i += same) {
        for (same = 1; i + same < count && streq(all[i + same], all[i]);) same++;
        text_addf(&out, "%s%s in %zu resource instances", i ? ", " : "", all[i], same);
    }
    return text_str(&out);
}

static const char *count_objects(arena_t *arena, const namespace_rest_t *rests, size_t len) {
    const char **lines = ARENA_ARRAY(arena, const char *, len + 1);
    size_t count = 0;
    for (size_t i = 0; i < len; i++)
        if (rests[i].objects.len)
            lines[count++] =
                arena_printf(arena, "%s.%s has %zu resource instances", rests[i].kind->plural,
                             or_empty(rests[i].kind->group), rests[i].objects.len);
    str_list_sort(lines, count);
    text_t out = {.arena = arena};
    for (size_t i = 0; i < count; i++) text_addf(&out, "%s%s", i ? ", " : "", lines[i]);
    return text_str(&out);
}

static void set(arena_t *arena, Core__NamespaceStatus *status, const char *type, bool is_true,
                const char *reason, const char *message, int64_t now_wall_ms) {
    Core__NamespaceCondition *condition = CONDITION_OF(status, type);
    if (!condition) {
        condition = MSG_NEW(arena, Core__NamespaceCondition, core__namespace_condition__descriptor);
        REPEATED_ADD(arena, status, conditions, condition);
    }
    const char *state = is_true ? "True" : "False";
    if (!streq(or_empty(condition->status), state))
        condition->lasttransitiontime = time_new(arena, now_wall_ms / 1000 * 1000);
    condition->type = type;
    condition->status = state;
    condition->reason = reason;
    condition->message = message;
}

Core__NamespaceStatus *namespace_conditions(const Core__Namespace *ns,
                                            const namespace_rest_t *rests, size_t len,
                                            const served_pass_t *served, int64_t now_wall_ms,
                                            arena_t *arena) {
    Core__NamespaceStatus *status =
        ns->status ? msg_dup(arena, &ns->status->base)
                   : MSG_NEW(arena, Core__NamespaceStatus, core__namespace_status__descriptor);
    const char *objects = count_objects(arena, rests, len);
    const char *failure = served->failure;
    if (served->rest)
        objects = arena_printf(arena, "%s%s%s has resource instances", objects,
                               *objects ? ", " : "", served->rest);
    const char *finalizers = count_finalizers(arena, rests, len);
    set(arena, status, "NamespaceDeletionDiscoveryFailure", failure,
        failure ? "DiscoveryFailed" : "ResourcesDiscovered",
        failure ? arena_printf(arena, "Repair or delete the APIService of the group %s", failure)
                : "All resources successfully discovered",
        now_wall_ms);
    set(arena, status, "NamespaceDeletionGroupVersionParsingFailure", false, "ParsedGroupVersions",
        "All legacy kube types successfully parsed", now_wall_ms);
    set(arena, status, "NamespaceDeletionContentFailure", false, "ContentDeleted",
        "All content successfully deleted, may be waiting on finalization", now_wall_ms);
    set(arena, status, "NamespaceContentRemaining", *objects,
        *objects ? "SomeResourcesRemain" : "ContentRemoved",
        *objects ? arena_printf(arena, "Some resources are remaining: %s", objects)
                 : "All content successfully removed",
        now_wall_ms);
    set(arena, status, "NamespaceFinalizersRemaining", *finalizers,
        *finalizers ? "SomeFinalizersRemain" : "ContentHasNoFinalizers",
        *finalizers
            ? arena_printf(arena, "Some content in the namespace has finalizers remaining: %s",
                           finalizers)
            : "All content-preserving finalizers finished",
        now_wall_ms);
    return ns->status && msg_equal(&status->base, &ns->status->base) ? NULL : status;
}
