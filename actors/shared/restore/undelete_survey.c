// undelete_survey - chooses the deleted objects that come back with one of them.
#include "actors/shared/problems/problem.h"
#include "actors/shared/restore/namespace_owner.h"
#include "actors/shared/restore/restore_consent.h"
#include "actors/shared/restore/restore_survey.h"
#include "actors/shared/restore/undelete_claim.h"
#include "actors/shared/restore/undelete_namespace.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "runtime/api/definitions.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/print/table.h"

typedef struct {
    arena_t *arena;
    restore_client_t *client;
    restore_batch_t *batch;
    undelete_target_t target;
    deleted_copies_t copies;
    undelete_namespaces_t namespaces;
    VEC(const deleted_copy_t *) used; // the copies that the plan brings back
} undelete_survey_t;

// ---- the target ---------------------------------------------------------------------------------
err_t undelete_survey_target(const scheme_t *scheme, const Operations__RestoreDeleted *deleted,
                             undelete_target_t *ret, why_t *why) {
    const kind_t *kind = scheme_by_typed_name(scheme, deleted->resource);
    if (!kind)
        return why_set(why, ERR_NOT_FOUND,
                       "the cluster has no kind \"%s\". If its definition was deleted, undelete "
                       "crd/NAME",
                       deleted->resource);
    if (!kind_stored(kind)->storage_prefix)
        return why_set(why, ERR_NOT_FOUND, "objects of the kind %s are not stored", kind->name);
    *ret = (undelete_target_t){.kind = kind_stored(kind),
                               .ns = !kind->namespaced               ? ""
                                     : is_empty(deleted->namespace_) ? "default"
                                                                     : deleted->namespace_,
                               .name = deleted->name,
                               .since_wall_ms = microtime_wall_ms(deleted->since)};
    return ERR_OK;
}

err_t undelete_survey_refuse(const undelete_target_t *t, bool offers_since, why_t *why) {
    return why_set(
        why, ERR_NOT_FOUND, "no deleted %s %s%s%s is kept; `troupe undelete` lists what is%s",
        t->kind->singular, t->ns, *t->ns ? "/" : "", t->name,
        undelete_has_contents(t) && !t->since_wall_ms && offers_since
            ? ". For objects that were deleted without it, add --since 10m"
        : t->kind == &persistentvolumeclaim_kind
            ? ". `sudo troupe volume list` on its node shows whether its data are in the trash"
            : "");
}

// ---- the objects --------------------------------------------------------------------------------
static bool is_owned_by_plan(const undelete_survey_t *u, const ProtobufCMessage *object) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    for (size_t i = 0; i < meta->n_ownerreferences; i++)
        for (size_t k = 0; k < u->batch->all.len; k++)
            if (streq(or_empty(meta->ownerreferences[i]->uid), u->batch->all.at[k]->former.uid))
                return true;
    return false;
}

// A user may have tied any object to the deleted one, such as a RoleBinding for itself.
static bool follows_owner(const undelete_survey_t *u, const kind_t *kind) {
    return u->target.kind == &customresourcedefinition_kind || kind == &secret_kind ||
           kind == &configmap_kind || kind == &persistentvolumeclaim_kind || kind == &service_kind;
}

static err_t check_volume(const Core__PersistentVolume *volume, why_t *why) {
    const Core__ObjectReference *claim = volume->spec->claimref;
    if (claim && (volume_local_folder(volume) ||
                  streq(or_empty(volume->spec->persistentvolumereclaimpolicy), "Delete")))
        return why_set(why, ERR_USAGE, "name the volume's claim instead: pvc/%s -n %s",
                       or_empty(claim->name), or_empty(claim->namespace_));
    if (!volume_is_replicated(volume)) return ERR_OK;
    return why_set(why, ERR_USAGE, "a replicated volume comes back only with its claim");
}

// A claim that stayed in use after its deletion has two copies.
static void mark_used(undelete_survey_t *u, const deleted_copy_t *copy, const restore_item_t *r) {
    vec_push(&u->used, copy);
    if (r->object.kind != &persistentvolumeclaim_kind) return;
    for (const deleted_copy_t *c = u->copies.at; c < u->copies.at + u->copies.len; c++) {
        restore_object_t o;
        why_t ignored;
        if (c == copy || !streq(c->place, copy->place) ||
            deleted_copies_read(u->client, c->id, &o, &ignored) ||
            !streq(or_empty(object_meta_read(o.message)->uid), r->former.uid))
            continue;
        vec_push(&u->used, c);
        REPEATED_ADD(u->arena, u->batch->plan, othercopies, c->id);
    }
}

// A workload between an operator's object and its claims has no copy, so the chain of owners ends.
static void name_owned_claim(undelete_survey_t *u, const deleted_copy_t *copy,
                             const Meta__ObjectMeta *claim) {
    if (claim->n_ownerreferences)
        restore_batch_warn(u->batch,
                           "%s stays deleted. Its owner was %s %s. If it belongs "
                           "here, FIRST type `troupe undelete pvc/%s -n %s`\n",
                           deleted_copies_name(u->client, copy),
                           problem_escape(u->arena, claim->ownerreferences[0]->kind),
                           problem_escape(u->arena, claim->ownerreferences[0]->name), claim->name,
                           copy->ns);
}

// Returns true if the plan has a Namespace, and `ns` is another one with its name.
static bool is_other_namespace(const undelete_survey_t *u, const ProtobufCMessage *ns) {
    const restore_item_t *own = u->batch->all.len ? u->batch->all.at[0] : NULL;
    return own && own->object.kind == &namespace_kind &&
           !namespace_owner_is_same(own->object.message, ns);
}

static err_t add_to_plan(undelete_survey_t *u, const deleted_copy_t *copy,
                         const restore_object_t *o, bool is_named, why_t *why) {
    const ProtobufCMessage *ns;
    restore_item_t *r;
    bool is_deleted;
    err_t err = undelete_namespace_find(&u->namespaces, copy, o->message, &ns, &is_deleted, why);
    if (!err && is_deleted && is_other_namespace(u, ns)) {
        restore_batch_warn(u->batch,
                           "%s stays deleted. It was in another namespace with this name\n",
                           deleted_copies_name(u->client, copy));
        return ERR_OK;
    }
    if (!err) err = restore_batch_add(u->batch, copy->id, o, &r, why);
    if (err) return err;
    r->former_namespace = ns;
    if (o->kind == &persistentvolumeclaim_kind)
        err = undelete_claim_plan(&(undelete_claims_t){.batch = u->batch, .copies = u->copies}, r,
                                  is_named, why);
    if (err) return err;
    if (!r->present || r->has_data) mark_used(u, copy, r);
    text_addf(&u->batch->text, "%s, deleted %s ago by %s: %s\n", restore_object_name(u->arena, o),
              human_duration(u->arena, u->batch->now_wall_ms - copy->wall_ms),
              problem_escape(u->arena, copy->user), restore_batch_describe(u->arena, r));
    return ERR_OK;
}

// A volume comes back with its claim.
static err_t plan_copy(undelete_survey_t *u, const deleted_copy_t *copy, bool is_named,
                       why_t *why) {
    const kind_t *kind = restore_object_kind(u->arena, u->client->scheme, copy->place);
    bool belongs = is_named || undelete_is_content(&u->target, copy);
    restore_object_t o;
    if (!kind && belongs) {
        u->batch->plan->has_leftout = true;
        u->batch->plan->leftout++;
        restore_batch_warn(u->batch,
                           "%s: is left out, until its CustomResourceDefinition is back\n",
                           deleted_copies_name(u->client, copy));
    }
    if (!kind || (kind == &persistentvolume_kind && !is_named)) return ERR_OK;
    err_t err = deleted_copies_read(u->client, copy->id, &o, why);
    if (err) return belongs ? err : ERR_OK;
    if (!belongs && !is_owned_by_plan(u, o.message)) {
        if (kind == &persistentvolumeclaim_kind && !u->batch->plan->leftout &&
            (*u->target.ns || undelete_has_contents(&u->target) || kind_is_custom(u->target.kind)))
            name_owned_claim(u, copy, object_meta_read(o.message));
        return ERR_OK;
    }
    if (!belongs && !follows_owner(u, kind)) {
        restore_batch_warn(u->batch, "%s stays deleted, although its owner comes back\n",
                           deleted_copies_name(u->client, copy));
        return ERR_OK;
    }
    if (kind == &persistentvolume_kind) err = check_volume((const void *)o.message, why);
    return err ? err : add_to_plan(u, copy, &o, is_named, why);
}

static err_t check_namespace(const undelete_survey_t *u, bool is_in_plan, why_t *why) {
    const char *ns = u->target.kind == &namespace_kind ? u->target.name : u->target.ns;
    void *found;
    if (!*ns || (is_in_plan && u->target.kind == &namespace_kind)) return ERR_OK;
    err_t err = restore_get(u->client, &namespace_kind, "", ns, &found, why);
    if (err != ERR_NOT_FOUND) return err;
    return why_set(why, err, "the namespace %s is missing. Create it, or undelete namespace/%s", ns,
                   ns);
}

// Helm marks a release as uninstalled before it deletes the release's Secrets.
static void advise_helm(undelete_survey_t *u) {
    for (size_t i = 0; i < u->batch->all.len; i++) {
        const restore_item_t *r = u->batch->all.at[i];
        const ProtobufCMessage *object = r->object.message;
        const char *name = object_label(object, "name"), *version = object_label(object, "version");
        if (r->object.kind == &secret_kind && !r->present && name && version &&
            has_prefix(r->former.name, "sh.helm.release.") &&
            has_prefix(or_empty(object_label(object, "status")), "uninstall"))
            restore_batch_warn(
                u->batch,
                "Helm counts %1$s as uninstalled, and its objects outside the namespace stay "
                "deleted. Afterwards, type: helm rollback %1$s %2$s -n %3$s\n",
                name, version, r->former.namespace_);
    }
}

static bool stays_deleted(const undelete_survey_t *u, const deleted_copy_t *copy,
                          const kind_t *kind, const char *name) {
    for (size_t i = 0; i < u->used.len; i++)
        if (u->used.at[i] == copy) return false;
    return copy == undelete_find(u->arena, u->copies.at, u->copies.len, kind, copy->ns, name);
}

// Helm creates the claims of a chart again, and they are empty. Other values may delete them.
static void name_chart_parts(undelete_survey_t *u, const Meta__ObjectMeta *chart) {
    for (const deleted_copy_t *c = u->copies.at; c < u->copies.at + u->copies.len; c++) {
        const kind_t *kind = restore_object_kind(u->arena, u->client->scheme, c->place);
        const bool is_config = kind && streq(kind->name, "HelmChartConfig");
        restore_object_t o;
        why_t ignored;
        if ((!is_config && kind != &persistentvolumeclaim_kind) ||
            deleted_copies_read(u->client, c->id, &o, &ignored))
            continue;
        const char *name = object_meta_read(o.message)->name;
        const char *release =
            is_config ? name : object_annotation(o.message, "meta.helm.sh/release-name");
        if (!streq(or_empty(release), chart->name) ||
            (is_config && !streq(c->ns, chart->namespace_)) || !stays_deleted(u, c, kind, name))
            continue;
        restore_batch_warn(
            u->batch,
            is_config ? "%s stays deleted. To keep the chart's values, FIRST type `troupe undelete "
                        "helmchartconfig/%s -n %s`\n"
                      : "%s stays deleted, and Helm creates it EMPTY. To keep its data, FIRST type "
                        "`troupe undelete pvc/%s -n %s`\n",
            deleted_copies_name(u->client, c), name, c->ns);
    }
}

static void name_parts_of_charts(undelete_survey_t *u) {
    for (size_t i = 0; i < u->batch->all.len; i++) {
        const restore_item_t *r = u->batch->all.at[i];
        if (!r->present && streq(r->object.kind->name, "HelmChart"))
            name_chart_parts(u, &r->former);
    }
}

// ---- routes -------------------------------------------------------------------------------------
static err_t check_policy(const undelete_survey_t *u, const deleted_copy_t *route,
                          const deleted_copy_t *policy, why_t *why) {
    const kind_t *kind = restore_object_kind(u->arena, u->client->scheme, policy->place);
    const char *name = strrchr(policy->place, '/') + 1;
    void *present;
    for (size_t i = 0; i < u->used.len; i++)
        if (streq(u->used.at[i]->place, policy->place)) return ERR_OK;
    const err_t err =
        kind ? restore_get(u->client, kind, policy->ns, name, &present, why) : ERR_NOT_FOUND;
    if (err != ERR_NOT_FOUND) return err;
    return why_set(why, ERR_CONFLICT,
                   "%s would come back without the %s %s/%s, which may restrict access to it. "
                   "Undelete %s first, or drop it for good with --erase",
                   deleted_copies_name(u->client, route), gateway_api_policy_at(policy->place),
                   policy->ns, problem_escape(u->arena, name),
                   kind ? "that" : "its CustomResourceDefinition");
}

// Returns a route of the plan that was in the policy's namespace with it, or NULL.
static const deleted_copy_t *find_route(const undelete_survey_t *u, const deleted_copy_t *policy) {
    for (size_t i = 0; i < u->used.len; i++) {
        const deleted_copy_t *route = u->used.at[i];
        if (has_prefix(route->place, GATEWAY_API_GROUP "/") && streq(route->ns, policy->ns) &&
            policy->wall_ms >= route->wall_ms - UNDELETE_SLACK_MS)
            return route;
    }
    return NULL;
}

// Without its access policy, a route would serve everybody, whatever the command names.
static err_t check_policies(const undelete_survey_t *u, why_t *why) {
    err_t err = ERR_OK;
    for (const deleted_copy_t *c = u->copies.at; !err && c < u->copies.at + u->copies.len; c++) {
        const deleted_copy_t *route = gateway_api_policy_at(c->place) ? find_route(u, c) : NULL;
        if (route) err = check_policy(u, route, c, why);
    }
    return err;
}

// ---- the plan -----------------------------------------------------------------------------------
// The objects of a definition are read by its kind, which the cluster may lack.
static err_t add_defined_kinds(undelete_survey_t *u, const deleted_copy_t *own, why_t *why) {
    restore_object_t o;
    size_t len;
    if (!own || u->target.kind != &customresourcedefinition_kind) return ERR_OK;
    err_t err = deleted_copies_read(u->client, own->id, &o, why);
    if (err) return err;
    Api__Kind **kinds = definition_kinds(u->arena, (const definition_t *)o.message, &len);
    if (!scheme_with(u->client->scheme, kinds, len, &u->batch->scheme, NULL))
        u->client->scheme = u->batch->scheme;
    return ERR_OK;
}

static void prefetch(const undelete_survey_t *u, undelete_copies_t copies) {
    for (size_t i = 0; i < copies.len && restore_can_prefetch(u->client); i++) {
        restore_object_t o;
        void *present;
        if (deleted_copies_read(u->client, copies.at[i]->id, &o, NULL) ||
            !undelete_is_content(&u->target, copies.at[i]))
            continue;
        const Meta__ObjectMeta *meta = object_meta_read(o.message);
        (void)!restore_get(u->client, o.kind, meta->namespace_, meta->name, &present, NULL);
    }
}

static err_t plan_all(undelete_survey_t *u, why_t *why) {
    const undelete_choice_t choice =
        undelete_choose(u->arena, u->copies.at, u->copies.len, &u->target);
    bool is_kept = choice.own;
    for (size_t i = 0; i < choice.others.len; i++)
        is_kept |= undelete_is_content(&u->target, choice.others.at[i]);
    if (!is_kept) return undelete_survey_refuse(&u->target, true, why);
    err_t err = check_namespace(u, choice.own, why);
    if (!err) err = add_defined_kinds(u, choice.own, why);
    if (!err) prefetch(u, choice.others);
    if (!err && u->client->wanted_len) return RESTORE_PENDING;
    if (!err && choice.own) err = plan_copy(u, choice.own, true, why);
    for (int is_content = 1; is_content >= 0; is_content--) // the contents may own the others
        for (size_t i = 0; !err && i < choice.others.len; i++)
            if (undelete_is_content(&u->target, choice.others.at[i]) == is_content)
                err = plan_copy(u, choice.others.at[i], false, why);
    if (!err) err = check_policies(u, why);
    if (err) return err;
    advise_helm(u);
    name_parts_of_charts(u);
    restore_batch_add_bindings(u->batch);
    err = restore_batch_complete(u->batch, why);
    return err ? err : restore_consent_find(u->batch, why);
}

err_t undelete_survey(restore_batch_t *b, why_t *why) {
    restore_client_t *client = b->client;
    const scheme_t *scheme = client->scheme;
    undelete_survey_t u = {.arena = client->arena, .client = client, .batch = b};
    b->text.arena = u.arena;
    b->plan = msg_new(u.arena, &operations__restore_plan__descriptor);
    err_t err = undelete_survey_target(scheme, b->spec->deleted, &u.target, why);
    if (!err) err = deleted_copies_list(client, &u.copies, why);
    u.namespaces = (undelete_namespaces_t){.client = client, .copies = u.copies};
    if (!err) err = plan_all(&u, why);
    client->scheme = scheme;
    vec_done(&u.used);
    map_done(&u.namespaces.by_name);
    return err;
}
