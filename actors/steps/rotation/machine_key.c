// machine_key - replaces the keys of machines, one after the other (rotation_plan.h has the steps).
#include "actors/steps/rotation/rotation.h"
#include "actors/steps/rotation/rotation_plan.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/format/json_writer.h"

static const char *name_of(const ProtobufCMessage *machine) {
    return object_meta_read(machine)->name;
}

static const char *role_of(const ProtobufCMessage *machine) {
    return machine_role((const Machines__Machine *)machine);
}

static bool runs_troupe(const ProtobufCMessage *machine) {
    return !streq(role_of(machine), MACHINE_ROLE_CLIENT) &&
           !object_meta_read(machine)->deletiontimestamp;
}

// A worker has links only to masters. Masters and witnesses have links to each other.
static bool are_linked(const ProtobufCMessage *a, const ProtobufCMessage *b) {
    return streq(role_of(a), MACHINE_ROLE_MASTER) || streq(role_of(b), MACHINE_ROLE_MASTER) ||
           (machine_role_stores(role_of(a)) && machine_role_stores(role_of(b)));
}

static err_t find(const admin_list_t *all, const char *name, const ProtobufCMessage **ret_machine,
                  why_t *why) {
    for (size_t i = 0; i < all->len; i++) {
        if (!streq(name_of(all->at[i]), name)) continue;
        *ret_machine = all->at[i];
        if (runs_troupe(all->at[i])) return ERR_OK;
        return why_set(why, ERR_INVALID,
                       "machine %s is a client, or is being deleted. For a client: `troupectl "
                       "delete machine %s`, then `troupe user %s`",
                       name, name, name);
    }
    return why_set(why, ERR_NOT_FOUND, "there is no machine %s; see `troupectl get machines`",
                   name);
}

static rotation_report_t query(rotation_t *r, arena_t *arena, const char *to, const char *about,
                               bool prepares) {
    Keys__MachineQuery request = KEYS__MACHINE_QUERY__INIT;
    failure_t failure;
    void *reply = NULL;
    request.to = to;
    request.about = about;
    request.prepares = prepares;
    if (client_call(r->client, arena, arena_printf(arena, "machines/%s", r->ops.vars.node),
                    &request.base, &keys__machine_keys__descriptor, &reply, &failure))
        return (rotation_report_t){to, NULL, arena_strdup(arena, failure.message)};
    return (rotation_report_t){to, reply};
}

static void query_peers(rotation_t *r, arena_t *arena, const admin_list_t *all,
                        const ProtobufCMessage *machine, rotation_machine_view_t *view) {
    rotation_report_t *peers = ARENA_ARRAY(arena, rotation_report_t, all->len + 1);
    view->peers = peers;
    for (size_t i = 0; i < all->len; i++) {
        if (all->at[i] == machine || !runs_troupe(all->at[i]) || !are_linked(all->at[i], machine))
            continue;
        rotation_report_t report = query(r, arena, name_of(all->at[i]), name_of(machine), false);
        if (report.keys || !r->forces) peers[view->peers_len++] = report;
    }
}

static err_t set_keys(rotation_t *r, arena_t *arena, const ProtobufCMessage *machine,
                      const char *public_key, const char *second_key, why_t *why) {
    const char *version = object_meta_read(machine)->resourceversion;
    text_t json = {.arena = arena};
    json_addf(&json, "{'metadata':{'resourceVersion':'%s'},'spec':{'publicKey':'%s',", version,
              public_key);
    if (second_key)
        json_addf(&json, "'secondPublicKey':'%s'}}", second_key);
    else
        json_addf(&json, "'secondPublicKey':null}}");
    return admin_patch(r->client, arena, &machine_kind, name_of(machine), text_str(&json), why);
}

typedef struct {
    const char *name;
    bool has_stepped, is_done;
} machine_progress_t;

static err_t advance(rotation_t *r, arena_t *arena, machine_progress_t *progress, why_t *why) {
    const char *name = progress->name;
    const ProtobufCMessage *machine = NULL;
    admin_list_t all;
    err_t err = admin_list(r->client, arena, &machine_kind, NULL, "", &all, why);
    if (!err) err = find(&all, name, &machine, why);
    if (err || !machine) return err;
    const Machines__MachineSpec *spec = ((const Machines__Machine *)machine)->spec;
    rotation_machine_view_t view = {.public_key = spec->publickey,
                                    .second_key = or_empty(spec->secondpublickey),
                                    .has_stepped = progress->has_stepped,
                                    .own = query(r, arena, name, name, false)};
    query_peers(r, arena, &all, machine, &view);
    const rotation_machine_plan_t plan = rotation_machine_plan(arena, &view);
    if (plan.wait) return why_set(why, ERR_UNAVAILABLE, "%s", plan.wait);
    switch (plan.action) {
    case ROTATION_NONE: progress->is_done = true; return ERR_OK;
    case ROTATION_PREPARE:
        view.own = query(r, arena, name, name, true);
        return view.own.keys ? ERR_OK : why_set(why, ERR_UNAVAILABLE, "%s", view.own.why_not);
    case ROTATION_PUBLISH:
        assert(view.own.keys); // else the plan waits
        return set_keys(r, arena, machine, view.public_key, view.own.keys->next_key, why);
    case ROTATION_SWAP: return set_keys(r, arena, machine, view.second_key, view.public_key, why);
    case ROTATION_CLEAR:
        progress->has_stepped = true;
        return set_keys(r, arena, machine, view.public_key, NULL, why);
    }
    abort();
}

static err_t rotate(rotation_t *r, const char *name, why_t *why) {
    CLEANUP(arena_done) arena_t round = {0};
    machine_progress_t progress = {name};
    err_t err = ERR_OK;
    while (!err && !progress.is_done) {
        arena_clear(&round);
        err = rotation_judge(r, advance(r, &round, &progress, why), why);
    }
    if (!err) printf("%s has a new key, and the old one is refused.\n", name);
    fflush(stdout);
    return err;
}

// With --all --force, a machine that is off keeps its key.
static bool skip_if_off(rotation_t *r, arena_t *arena, const char *name) {
    if (!r->forces) return false;
    const rotation_report_t own = query(r, arena, name, name, false);
    if (own.keys) return false;
    printf("%s is not reachable, and keeps its key. If it cannot connect when it returns, type "
           "`troupe join` on it again. Then: sudo troupe rotate machine %s\n",
           name, name);
    return true;
}

// The file of a client has the keys of the masters. troupectl renews it when it connects.
static void warn_clients(arena_t *arena, const admin_list_t *before, const admin_list_t *now) {
    text_t names = {.arena = arena};
    size_t masters = 0, kept = 0;
    for (size_t i = 0; i < before->len; i++) {
        const Machines__Machine *was = (const Machines__Machine *)before->at[i];
        const ProtobufCMessage *is = NULL;
        if (streq(machine_role(was), MACHINE_ROLE_CLIENT))
            text_addf(&names, "%s%s", names.len ? ", " : "", name_of(&was->base));
        if (!streq(machine_role(was), MACHINE_ROLE_MASTER) ||
            find(now, name_of(&was->base), &is, NULL) || !is)
            continue;
        masters++;
        kept += streq(was->spec->publickey, ((const Machines__Machine *)is)->spec->publickey);
    }
    if (!names.len || kept == masters) return;
    printf("The files of `troupe user` have old keys of masters: %s. %s `troupectl delete machine "
           "NAME`, then `sudo troupe user NAME`.\n",
           text_str(&names),
           kept ? "A file renews itself when it is used while one of its masters has the old key. "
                  "Otherwise:"
                : "They work no more. Make each again:");
}

err_t rotation_of_machines(rotation_t *r, const char *const *names, size_t len, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const ProtobufCMessage *machine;
    admin_list_t all = {0};
    err_t err = admin_list(r->client, &arena, &machine_kind, NULL, "", &all, why);
    if (!err && !all.len)
        return why_set(why, ERR_NOT_FOUND,
                       "this cluster has no Machine objects. On a single machine, `sudo troupe "
                       "init --workload` adds them. Otherwise make new keys with `troupe keys NAME "
                       "--force`");
    for (size_t i = 0; !err && i < len; i++) err = find(&all, names[i], &machine, why);
    for (size_t i = 0; !err && i < len; i++) err = rotate(r, names[i], why);
    for (size_t i = 0; !err && r->is_for_all && i < all.len; i++)
        if (runs_troupe(all.at[i]) && !skip_if_off(r, &arena, name_of(all.at[i])))
            err = rotate(r, name_of(all.at[i]), why);
    admin_list_t now;
    if (!admin_list(r->client, &arena, &machine_kind, NULL, "", &now, NULL))
        warn_clients(&arena, &all, &now);
    if (!err) puts("Earlier backups have the old keys. Make a new one: sudo troupe backup");
    return err;
}
