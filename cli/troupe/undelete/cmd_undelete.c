// undelete - lists what was deleted, brings it back, or erases it.
#include "cli/client/client_scheme.h"
#include "cli/troupe/backup/namespace_owner.h"
#include "cli/troupe/backup/revival_consent.h"
#include "cli/troupe/check/check_probes.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/undelete/undelete_choice.h"
#include "cli/troupe/undelete/undelete_claim.h"
#include "cli/troupe/undelete/undelete_namespace.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/print/table.h"
#include "runtime/base/clock.h"
#include "runtime/format/duration.h"
#include "runtime/retry/wait.h"

enum { COLUMNS = 4, POLL_MS = 100, DEFINITION_MS = 30 * 1000 };

typedef struct {
    store_ops_t ops;
    const char *ns, *since, *namespace_uid;
    bool erases;
} undelete_flags_t;

static const option_t options[] = {
    {"namespace", 'n', OPTION_STRING, offsetof(undelete_flags_t, ns), "NAME",
     "of the object [default]; without one: list only this namespace"},
    {"since", 0, OPTION_STRING, offsetof(undelete_flags_t, since), "DURATION",
     "all that was deleted in this time, such as 10m, as it was at its first deletion"},
    {"namespace-uid", 0, OPTION_STRING, offsetof(undelete_flags_t, namespace_uid), "UID",
     REVIVAL_CONSENT_HELP},
    {"erase", 0, OPTION_FLAG, offsetof(undelete_flags_t, erases), NULL,
     "delete the copies and the data of volumes for good"},
    VARS_FOLDER_OPTIONS(undelete_flags_t, ops.vars),
    {"yes", 'y', OPTION_FLAG, offsetof(undelete_flags_t, ops.yes), NULL, "do not ask"},
    {"dry-run", 0, OPTION_FLAG, offsetof(undelete_flags_t, ops.dry_run), NULL,
     "only say what would be done"},
    {"help", 'h', OPTION_FLAG, offsetof(undelete_flags_t, ops.help), NULL, "this text"},
    {NULL},
};

typedef struct {
    arena_t *arena;
    const undelete_flags_t *flags;
    const scheme_t *scheme;
    undelete_target_t target;
    deleted_store_t copies;
    revival_batch_t plan;
    undelete_claims_t claims;
    undelete_namespaces_t namespaces;
    VEC(const deleted_copy_t *) used; // the copies that the plan brings back
    text_t lines;                     // they describe the plan
    size_t left_out;                  // copies whose kind is not known
} undelete_job_t;

// ---- texts --------------------------------------------------------------------------------------
// Names of users and of roles may have control characters.
static const char *printable(arena_t *arena, const char *text) {
    char *copy = arena_strdup(arena, text);
    for (char *c = copy; *c; c++)
        if ((unsigned char)*c < ' ') *c = '?';
    return copy;
}

static const char *age_of(arena_t *arena, const deleted_copy_t *copy) {
    return human_duration(arena, clock_wall_ms() - copy->wall_ms);
}

// Returns "deployment.apps/web", as it can be typed.
static const char *name_of(const undelete_job_t *u, const deleted_copy_t *copy) {
    const kind_t *kind = deleted_store_kind(u->arena, u->scheme, copy);
    return printable(u->arena,
                     !kind ? copy->place
                           : arena_printf(u->arena, "%s%s", kind_qualified_singular(u->arena, kind),
                                          strrchr(copy->place, '/')));
}

static void print_table(const undelete_job_t *u, undelete_copies_t copies) {
    static const char *const heads[COLUMNS] = {"NAMESPACE", "NAME", "DELETED", "BY"};
    const char **cells = ARENA_ARRAY(u->arena, const char *, (copies.len + 1) * COLUMNS);
    text_t out = {.arena = u->arena};
    memcpy(cells, heads, sizeof heads);
    for (size_t i = 0; i < copies.len; i++) {
        const deleted_copy_t *copy = copies.at[i];
        const char *row[COLUMNS] = {printable(u->arena, copy->ns), name_of(u, copy),
                                    arena_printf(u->arena, "%s ago", age_of(u->arena, copy)),
                                    printable(u->arena, copy->user)};
        memcpy(&cells[(i + 1) * COLUMNS], row, sizeof row);
    }
    table_print_cells(cells, copies.len + 1, COLUMNS, NULL, &out);
    (void)fputs(copies.len ? text_str(&out) : "No deleted object is kept.\n", stdout);
}

static bool is_listed(const undelete_job_t *u, const deleted_copy_t *copy) {
    if (copy->wall_ms < u->target.since_wall_ms) return false;
    return u->flags->ns ? streq(copy->ns, u->flags->ns) : !streq(copy->ns, CHECK_NAMESPACE);
}

static void list(const undelete_job_t *u) {
    undelete_copies_t shown = {
        .at = ARENA_ARRAY(u->arena, const deleted_copy_t *, u->copies.all.len + 1)};
    for (const deleted_copy_t *c = u->copies.all.at; c < u->copies.all.at + u->copies.all.len; c++)
        if (is_listed(u, c)) shown.at[shown.len++] = c;
    print_table(u, shown);
}

static err_t refuse_unknown(const undelete_job_t *u, why_t *why) {
    const undelete_target_t *t = &u->target;
    return why_set(
        why, ERR_NOT_FOUND, "no deleted %s %s%s%s is kept; `troupe undelete` lists what is%s",
        t->kind->singular, t->ns, *t->ns ? "/" : "", t->name,
        undelete_has_contents(t) && !t->since_wall_ms && !u->flags->erases
            ? ". For objects that were deleted without it, add --since 10m"
        : t->kind == &persistentvolumeclaim_kind
            ? ". `sudo troupe volume list` on its node shows whether its data are in the trash"
            : "");
}

// ---- bringing back ------------------------------------------------------------------------------
static bool is_owned_by_plan(const undelete_job_t *u, const ProtobufCMessage *object) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    for (size_t i = 0; i < meta->n_ownerreferences; i++)
        for (size_t k = 0; k < u->plan.all.len; k++)
            if (streq(or_empty(meta->ownerreferences[i]->uid), u->plan.all.at[k]->former.uid))
                return true;
    return false;
}

// A user may have tied any object to the deleted one, such as a RoleBinding for itself.
static bool follows_owner(const undelete_job_t *u, const kind_t *kind) {
    return u->target.kind == &customresourcedefinition_kind || kind == &secret_kind ||
           kind == &configmap_kind || kind == &persistentvolumeclaim_kind;
}

static err_t prepare_volume(ProtobufCMessage *object, why_t *why) {
    Core__PersistentVolume *volume = (Core__PersistentVolume *)object;
    Core__ObjectReference *claim = volume->spec->claimref;
    if (claim && (volume_local_folder(volume) ||
                  streq(or_empty(volume->spec->persistentvolumereclaimpolicy), "Delete")))
        return why_set(why, ERR_USAGE, "name the volume's claim instead: pvc/%s -n %s",
                       or_empty(claim->name), or_empty(claim->namespace_));
    if (claim) claim->uid = claim->resourceversion = NULL;
    return ERR_OK;
}

// A claim that stayed in use after its deletion has two copies.
static void mark_used(undelete_job_t *u, const deleted_copy_t *copy, const revived_object_t *r) {
    vec_push(&u->used, copy);
    if (r->object.kind != &persistentvolumeclaim_kind) return;
    for (const deleted_copy_t *c = u->copies.all.at; c < u->copies.all.at + u->copies.all.len;
         c++) {
        backup_object_t o;
        why_t ignored;
        if (c != copy && streq(c->place, copy->place) &&
            !deleted_store_read(&u->copies, c, r->object.kind, &o, &ignored) &&
            streq(or_empty(object_meta_read(o.message)->uid), r->former.uid))
            vec_push(&u->used, c);
    }
}

// A workload between an operator's object and its claims has no copy, so the chain of owners ends.
static void name_owned_claim(undelete_job_t *u, const deleted_copy_t *copy,
                             const Meta__ObjectMeta *claim) {
    if (claim->n_ownerreferences)
        text_addf(&u->lines,
                  "%s stays deleted. Its owner was %s %s. If it belongs "
                  "here, FIRST type `troupe undelete pvc/%s -n %s`\n",
                  name_of(u, copy), printable(u->arena, claim->ownerreferences[0]->kind),
                  printable(u->arena, claim->ownerreferences[0]->name), claim->name, copy->ns);
}

// Returns true if the plan has a Namespace, and `ns` is another one with its name.
static bool is_other_namespace(const undelete_job_t *u, const ProtobufCMessage *ns) {
    const revived_object_t *own = u->plan.all.len ? u->plan.all.at[0] : NULL;
    return own && own->object.kind == &namespace_kind &&
           !namespace_owner_is_same(own->object.message, ns);
}

static err_t add_to_plan(undelete_job_t *u, const deleted_copy_t *copy, const backup_object_t *o,
                         bool is_named, why_t *why) {
    const ProtobufCMessage *ns;
    revived_object_t *r;
    bool is_deleted;
    err_t err = undelete_namespace_find(&u->namespaces, u->plan.client, copy, o->message, &ns,
                                        &is_deleted, why);
    if (!err && is_deleted && is_other_namespace(u, ns)) {
        text_addf(&u->lines, "%s stays deleted. It was in another namespace with this name\n",
                  name_of(u, copy));
        return ERR_OK;
    }
    if (!err) err = revival_batch_add(&u->plan, o, copy->ns, &r, why);
    if (err) return err;
    r->former_namespace = ns;
    if (o->kind == &persistentvolumeclaim_kind)
        err = undelete_claim_plan(&u->claims, r, is_named, why);
    if (err) return err;
    if (!r->present || r->data) mark_used(u, copy, r);
    text_addf(&u->lines, "%s, deleted %s ago by %s: %s\n",
              printable(u->arena, revival_batch_name(u->arena, r)), age_of(u->arena, copy),
              printable(u->arena, copy->user), revival_batch_describe(u->arena, r));
    return ERR_OK;
}

// A volume comes back with its claim.
static err_t plan_copy(undelete_job_t *u, const deleted_copy_t *copy, bool is_named, why_t *why) {
    const kind_t *kind = deleted_store_kind(u->arena, u->scheme, copy);
    bool belongs = is_named || undelete_is_content(&u->target, copy);
    backup_object_t o;
    if (!kind && belongs) {
        u->left_out++;
        text_addf(&u->lines, "%s: is left out, until its CustomResourceDefinition is back\n",
                  name_of(u, copy));
    }
    if (!kind || (kind == &persistentvolume_kind && !is_named)) return ERR_OK;
    err_t err = deleted_store_read(&u->copies, copy, kind, &o, why);
    if (err) return belongs ? err : ERR_OK;
    if (!belongs && !is_owned_by_plan(u, o.message)) {
        if (kind == &persistentvolumeclaim_kind && !u->left_out &&
            (*u->target.ns || undelete_has_contents(&u->target) || kind_is_custom(u->target.kind)))
            name_owned_claim(u, copy, object_meta_read(o.message));
        return ERR_OK;
    }
    if (!belongs && !follows_owner(u, kind)) {
        text_addf(&u->lines, "%s stays deleted, although its owner comes back\n", name_of(u, copy));
        return ERR_OK;
    }
    if (kind == &persistentvolume_kind) err = prepare_volume(o.message, why);
    return err ? err : add_to_plan(u, copy, &o, is_named, why);
}

static err_t check_namespace(const undelete_job_t *u, bool is_in_plan, why_t *why) {
    const char *ns = u->target.kind == &namespace_kind ? u->target.name : u->target.ns;
    void *found;
    if (!*ns || (is_in_plan && u->target.kind == &namespace_kind)) return ERR_OK;
    err_t err = admin_get(u->plan.client, u->arena, &namespace_kind, "", ns, &found, why);
    if (err != ERR_NOT_FOUND) return err;
    return why_set(why, err, "the namespace %s is missing. Create it, or undelete namespace/%s", ns,
                   ns);
}

// Helm marks a release as uninstalled before it deletes the release's Secrets.
static void advise_helm(undelete_job_t *u) {
    for (size_t i = 0; i < u->plan.all.len; i++) {
        const revived_object_t *r = u->plan.all.at[i];
        const ProtobufCMessage *object = r->object.message;
        const char *name = object_label(object, "name"), *version = object_label(object, "version");
        if (r->object.kind == &secret_kind && !r->present && name && version &&
            has_prefix(r->former.name, "sh.helm.release.") &&
            has_prefix(or_empty(object_label(object, "status")), "uninstall"))
            text_addf(&u->lines,
                      "Helm counts %1$s as uninstalled, and its objects outside the namespace stay "
                      "deleted. Afterwards, type: helm rollback %1$s %2$s -n %3$s\n",
                      name, version, r->former.namespace_);
    }
}

static bool stays_deleted(const undelete_job_t *u, const deleted_copy_t *copy, const kind_t *kind,
                          const char *name) {
    for (size_t i = 0; i < u->used.len; i++)
        if (u->used.at[i] == copy) return false;
    return copy ==
           undelete_find(u->arena, u->copies.all.at, u->copies.all.len, kind, copy->ns, name);
}

// Helm creates the claims of a chart again, and they are empty. Other values may delete them.
static void name_chart_parts(undelete_job_t *u, const Meta__ObjectMeta *chart) {
    for (const deleted_copy_t *c = u->copies.all.at; c < u->copies.all.at + u->copies.all.len;
         c++) {
        const kind_t *kind = deleted_store_kind(u->arena, u->scheme, c);
        const bool is_config = kind && streq(kind->name, "HelmChartConfig");
        backup_object_t o;
        why_t ignored;
        if ((!is_config && kind != &persistentvolumeclaim_kind) ||
            deleted_store_read(&u->copies, c, kind, &o, &ignored))
            continue;
        const char *name = object_meta_read(o.message)->name;
        const char *release =
            is_config ? name : object_annotation(o.message, "meta.helm.sh/release-name");
        if (!streq(or_empty(release), chart->name) ||
            (is_config && !streq(c->ns, chart->namespace_)) || !stays_deleted(u, c, kind, name))
            continue;
        text_addf(&u->lines,
                  is_config
                      ? "%s stays deleted. To keep the chart's values, FIRST type `troupe undelete "
                        "helmchartconfig/%s -n %s`\n"
                      : "%s stays deleted, and Helm creates it EMPTY. To keep its data, FIRST type "
                        "`troupe undelete pvc/%s -n %s`\n",
                  name_of(u, c), name, c->ns);
    }
}

static void name_parts_of_charts(undelete_job_t *u) {
    for (size_t i = 0; i < u->plan.all.len; i++) {
        const revived_object_t *r = u->plan.all.at[i];
        if (!r->present && streq(r->object.kind->name, "HelmChart"))
            name_chart_parts(u, &r->former);
    }
}

static err_t bring_back(undelete_job_t *u, why_t *why) {
    const undelete_choice_t choice =
        undelete_choose(u->arena, u->copies.all.at, u->copies.all.len, &u->target);
    bool is_kept = choice.own;
    for (size_t i = 0; i < choice.others.len; i++)
        is_kept |= undelete_is_content(&u->target, choice.others.at[i]);
    if (!is_kept) return refuse_unknown(u, why);
    revival_batch_done(&u->plan);
    u->lines = (text_t){.arena = u->arena};
    u->left_out = 0;
    err_t err = check_namespace(u, choice.own, why);
    if (!err && choice.own) err = plan_copy(u, choice.own, true, why);
    for (int is_content = 1; is_content >= 0; is_content--) // the contents may own the others
        for (size_t i = 0; !err && i < choice.others.len; i++)
            if (undelete_is_content(&u->target, choice.others.at[i]) == is_content)
                err = plan_copy(u, choice.others.at[i], false, why);
    if (err) return err;
    advise_helm(u);
    name_parts_of_charts(u);
    (void)fputs(text_str(&u->lines), stdout);
    revival_batch_print_bindings(&u->plan);
    err = revival_batch_hold_charts(&u->plan, why);
    if (!err) err = revival_consent_ask(&u->plan, &u->flags->ops, u->flags->namespace_uid, why);
    if (!err) err = store_confirm(&u->flags->ops, "They get new UIDs, and workloads start.", why);
    return err ? err : undelete_claims_run(&u->claims, why);
}

// The objects of a definition can be read only when the API has their kind again.
static err_t await_kind(undelete_job_t *u, why_t *why) {
    err_t err = ERR_OK;
    for (int64_t end_ms = clock_monotonic_ms() + DEFINITION_MS;
         !err && wait_until(end_ms, POLL_MS);) {
        scheme_unref(&u->scheme);
        err = client_scheme(u->plan.client, u->arena, &u->scheme, why);
        if (!err && scheme_by_typed_name(u->scheme, u->target.name)) return ERR_OK;
    }
    return err ? err : why_set(why, ERR_TIMEOUT, "the API does not serve %s yet", u->target.name);
}

static err_t undelete(undelete_job_t *u, why_t *why) {
    err_t err = bring_back(u, why);
    if (!err && u->left_out && u->target.kind == &customresourcedefinition_kind) {
        err = await_kind(u, why);
        if (!err) err = bring_back(u, why);
    }
    // A copy that stayed would hide the object's next deletion from --since.
    for (size_t i = u->used.len; !err && !u->left_out && i--;)
        err = deleted_store_erase(&u->copies, u->used.at[i], why);
    if (err || !u->left_out) return err;
    return why_set(why, ERR_NOT_FOUND,
                   "%zu objects are left out. Bring their definitions back, and type the command "
                   "again",
                   u->left_out);
}

// ---- erasing ------------------------------------------------------------------------------------
// The copies of a claim and its volume say where the data are, so these go first.
static err_t erase(undelete_job_t *u, why_t *why) {
    const undelete_copies_t all =
        undelete_choose_all(u->arena, u->copies.all.at, u->copies.all.len, &u->target);
    const kind_t *claims = &persistentvolumeclaim_kind;
    if (!all.len) return refuse_unknown(u, why);
    print_table(u, all);
    err_t err = store_confirm(&u->flags->ops,
                              "These are ERASED for good, claims with their data. Backups that "
                              "have them stay.",
                              why);
    for (size_t i = 0; !err && i < all.len; i++) {
        backup_object_t o;
        if (deleted_store_kind(u->arena, u->scheme, all.at[i]) != claims) continue;
        err = deleted_store_read(&u->copies, all.at[i], claims, &o, why);
        if (!err)
            err = undelete_claim_erase(&u->claims, (Core__PersistentVolumeClaim *)o.message, why);
    }
    for (size_t i = 0; !err && i < all.len; i++)
        err = deleted_store_erase(&u->copies, all.at[i], why);
    return err;
}

// ---- the command --------------------------------------------------------------------------------
static err_t read_since(undelete_job_t *u, why_t *why) {
    const char *since = u->flags->since;
    int64_t nanos = 0;
    if (!since) return ERR_OK;
    if (duration_parse(since, strlen(since), &nanos) || nanos <= 0)
        return why_set(why, ERR_USAGE, "--since needs a duration such as 10m or 2h");
    int64_t since_ms = clock_wall_ms() - nanos / 1000 / 1000;
    u->target.since_wall_ms = since_ms > 0 ? since_ms : 1;
    return ERR_OK;
}

static err_t read_target(undelete_job_t *u, const char *const words[static 2], why_t *why) {
    char *name = arena_strdup(u->arena, words[0]);
    const char *typed = strsep(&name, "/");
    const kind_t *kind = scheme_by_typed_name(u->scheme, typed);
    u->target.name = name ? name : words[1];
    if (is_empty(u->target.name) || (name && words[1]) || strchr(u->target.name, '/'))
        return why_set(why, ERR_USAGE, "name one object as KIND/NAME, such as namespace/shop");
    if (!kind)
        return why_set(why, ERR_NOT_FOUND,
                       "the cluster has no kind \"%s\". If its definition was deleted, undelete "
                       "crd/NAME",
                       typed);
    u->target.kind = kind_stored(kind);
    u->target.ns = !kind->namespaced ? "" : u->flags->ns ? u->flags->ns : "default";
    return ERR_OK;
}

static err_t run(undelete_job_t *u, const char *const words[static 2], why_t *why) {
    const store_ops_t *ops = &u->flags->ops;
    err_t err = read_since(u, why);
    if (!err && u->flags->erases && (!words[0] || u->flags->since))
        err = why_set(why, ERR_USAGE,
                      "--erase needs an object, such as secret/login, and has no --since");
    if (!err) err = admin_connect(&ops->vars, 0, &u->plan.client, why);
    if (!err) err = client_scheme(u->plan.client, u->arena, &u->scheme, why);
    if (!err) err = deleted_store_init(&u->copies, u->arena, ops, why);
    if (!err && !words[0]) list(u);
    if (err || !words[0]) return err;
    err = read_target(u, words, why);
    if (!err) err = u->flags->erases ? erase(u, why) : undelete(u, why);
    if (!err) puts("Done.");
    return err;
}

err_t cmd_undelete(int argc, char **argv, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    undelete_flags_t flags = {0};
    const char *words[2] = {0};
    size_t len;
    err_t err =
        options_parse(options, argc - 1, argv + 1, &flags, words, LENGTH_OF(words), &len, why);
    if (!err && flags.ops.help)
        return cmd_help("troupe undelete [KIND/NAME] [OPTIONS]",
                        "Brings back an object that was deleted in the last 24 hours. A namespace "
                        "comes with its\nobjects, and a claim with its data. It shows them first, "
                        "and asks. Without KIND/NAME it\nlists what is kept. Type it on a master.",
                        options);
    if (!err) err = store_vars_complete(&arena, &flags.ops.vars, why);
    if (err) return err;
    undelete_job_t u = {.arena = &arena, .flags = &flags, .plan.arena = &arena};
    u.plan.scheme = &u.scheme;
    u.claims = (undelete_claims_t){.vars = &flags.ops.vars, .copies = &u.copies, .plan = &u.plan};
    u.namespaces.copies = &u.copies;
    err = run(&u, words, why);
    (void)fflush(stdout);
    revival_batch_done(&u.plan);
    vec_done(&u.used);
    map_done(&u.namespaces.by_name);
    deleted_store_done(&u.copies);
    scheme_unref(&u.scheme);
    client_destroy(&u.plan.client);
    return store_result(&flags.ops, err, why);
}
