#include "actors/shared/restore/undelete_choice.h"
#include "actors/shared/store_keys/object_keys.h"
#include "runtime/base/map.h"
#include "runtime/base/text.h"

static const char *place_of(arena_t *arena, const kind_t *kind, const char *ns, const char *name) {
    return keys_object(arena, kind, ns, name) + strlen(KEYS_REGISTRY);
}

const deleted_copy_t *undelete_find(arena_t *arena, const deleted_copy_t *all, size_t len,
                                    const kind_t *kind, const char *ns, const char *name) {
    const char *place = place_of(arena, kind, ns, name);
    while (len--)
        if (streq(all[len].place, place)) return &all[len];
    return NULL;
}

bool undelete_has_contents(const undelete_target_t *target) {
    return target->kind == &namespace_kind || target->kind == &customresourcedefinition_kind;
}

// The objects of the definition PLURAL.GROUP lie below GROUP/PLURAL.
bool undelete_is_content(const undelete_target_t *target, const deleted_copy_t *copy) {
    if (target->kind == &namespace_kind) return streq(copy->ns, target->name);
    if (target->kind != &customresourcedefinition_kind) return false;
    size_t plural_len = strcspn(target->name, ".");
    const char *group = target->name + plural_len + (target->name[plural_len] != 0);
    const char *rest = has_prefix(copy->place, group) ? copy->place + strlen(group) : "";
    return *rest == '/' && !strncmp(rest + 1, target->name, plural_len) &&
           rest[plural_len + 1] == '/';
}

undelete_choice_t undelete_choose(arena_t *arena, const deleted_copy_t *all, size_t len,
                                  const undelete_target_t *target) {
    const char *place = place_of(arena, target->kind, target->ns, target->name);
    undelete_choice_t choice = {.others.at = ARENA_ARRAY(arena, const deleted_copy_t *, len + 1)};
    int64_t since_ms = target->since_wall_ms;
    for (const deleted_copy_t *copy = all; copy < all + len; copy++)
        if (streq(copy->place, place) && copy->wall_ms >= since_ms && !(since_ms && choice.own))
            choice.own = copy;
    if (!since_ms && !choice.own) return choice;
    int64_t earliest_ms = since_ms ? since_ms : choice.own->wall_ms - UNDELETE_SLACK_MS;
    if (!since_ms) since_ms = choice.own->wall_ms;
    CLEANUP(map_done) map_t slots = {.borrows_keys = true};
    for (const deleted_copy_t *copy = all; copy < all + len; copy++) {
        bool may_belong = target->kind == &namespace_kind
                              ? undelete_is_content(target, copy)
                              : !target->kind->namespaced || streq(copy->ns, target->ns);
        if (!may_belong || copy->wall_ms < earliest_ms || streq(copy->place, place)) continue;
        const deleted_copy_t **slot = map_get(&slots, copy->place);
        if (!slot) map_put(&slots, copy->place, slot = &choice.others.at[choice.others.len++]);
        if (!*slot || (*slot)->wall_ms < since_ms) *slot = copy;
    }
    return choice;
}

undelete_copies_t undelete_choose_all(arena_t *arena, const deleted_copy_t *all, size_t len,
                                      const undelete_target_t *target) {
    const char *place = place_of(arena, target->kind, target->ns, target->name);
    undelete_copies_t chosen = {.at = ARENA_ARRAY(arena, const deleted_copy_t *, len + 1)};
    for (const deleted_copy_t *copy = all; copy < all + len; copy++)
        if (streq(copy->place, place) || undelete_is_content(target, copy))
            chosen.at[chosen.len++] = copy;
    return chosen;
}
