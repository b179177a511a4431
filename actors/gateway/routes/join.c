// join - lets a machine into the cluster (joining.h): list the machines, create or update its
// Machine object, answer. The right to POST to the path of the role was checked before.
#include "actors/gateway/gateway.h"
#include "actors/gateway/joining.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/api/codec/codec.h"
#include "runtime/base/fs.h"

enum { PKI_FILE_MAX_BYTES = 64 * 1024, PKI_FILES = 5 };

struct join {
    Machines__Machine *wanted;
    machines_t all;
};

static void refuse(open_t *o, int code, const char *reason, const char *why) {
    gateway_send_status(o, status_new(&o->arena, code, reason, why));
}

void gateway_join(actor_t *me, open_t *o) {
    const char *why;
    if (!streq(o->http->method, "POST")) {
        gateway_send_status(o, translate_not_allowed(&o->arena));
        return;
    }
    join_t *join = o->join = ARENA_NEW(&o->arena, join_t);
    join->wanted = joining_read(&o->arena, o->route.name, o->http->body, &why);
    if (!join->wanted) {
        refuse(o, 400, "BadRequest", why);
        return;
    }
    o->ask = api_list(me, &machine_kind, NULL, NULL, NULL, 0, NULL, o->id);
}

// ---- secrets of all masters ---------------------------------------------------------------------
static const char *read_file(arena_t *arena, const char *dir, const char *name) {
    text_t text = {.arena = arena};
    const char *path = arena_printf(arena, "%s/%s", dir, name);
    return fs_read(path, PKI_FILE_MAX_BYTES, &text, NULL) ? NULL : text_str(&text);
}

// ca.key signs tokens in a cluster that has no sa.key. Other API servers trust the CA in
// front-proxy: all gateways have the same.
static size_t read_files(const gateway_state_t *g, arena_t *arena, joining_file_t *ret) {
    static const char *const names[PKI_FILES] = {"ca.crt", "ca.key", "sa.key", "front-proxy/ca.crt",
                                                 "front-proxy/ca.key"};
    size_t len = 0;
    for (size_t i = 0; i < PKI_FILES; i++) {
        const char *text = read_file(arena, g->args.pki_dir, names[i]);
        if (text) ret[len++] = (joining_file_t){names[i], text};
    }
    return len;
}

static void answer(actor_t *me, open_t *o) {
    const join_t *join = o->join;
    joining_file_t files[PKI_FILES];
    bool is_master = streq(machine_role(join->wanted), MACHINE_ROLE_MASTER);
    size_t files_len = is_master ? read_files(actor_state(me), &o->arena, files) : 0;
    uint64_t cluster_id = link_cluster_claim(actor_cluster(me)).id;
    text_t body = TEXT_HEAP;
    joining_answer(&body, &join->all, join->wanted, cluster_id, files, files_len);
    http_answer(o->http, 200, "application/json", NULL, &body);
}

// ---- answers of the API server ------------------------------------------------------------------
static err_t read_machines(arena_t *arena, const Api__ListReply *list, machines_t *ret,
                           why_t *why) {
    ret->at = ARENA_ARRAY(arena, Machines__Machine *, list->n_items + 1);
    for (size_t i = 0; i < list->n_items; i++) {
        void *obj;
        const bytes_t packed = {list->items[i].data, list->items[i].len};
        err_t err = msg_unpack(arena, machine_kind.type, packed, &obj, why);
        if (err) return err;
        ret->at[ret->len++] = obj;
    }
    return ERR_OK;
}

static uint64_t update(actor_t *me, open_t *o) {
    const Machines__Machine *m = o->join->wanted;
    text_t json = {.arena = &o->arena};
    text_add(&json, "{\"spec\":{\"address\":");
    if (is_empty(m->spec->address))
        text_add(&json, "null");
    else
        api_json_string(&json, m->spec->address);
    text_add(&json, "}}");
    return api_patch(me, &machine_kind, NULL, m->metadata->name, NULL, API__PATCH__TYPE__MERGE,
                     text_str(&json), 0, o->id);
}

void gateway_on_machines(actor_t *me, open_t *o, const Api__ListReply *list) {
    join_t *join = o->join;
    why_t why;
    const char *refusal = "";
    err_t err = read_machines(&o->arena, list, &join->all, &why);
    if (err) {
        gateway_send_status(o, status_from_err(&o->arena, err, why.text));
        return;
    }
    switch (joining_plan(&o->arena, &join->all, join->wanted, &refusal)) {
    case JOINING_CREATE: o->ask = api_create(me, &machine_kind, &join->wanted->base, o->id); break;
    case JOINING_UPDATE: o->ask = update(me, o); break;
    case JOINING_DONE: answer(me, o); break;
    case JOINING_REFUSE: refuse(o, 409, "Conflict", refusal); break;
    }
}

void gateway_on_joined(actor_t *me, open_t *o) { answer(me, o); }
