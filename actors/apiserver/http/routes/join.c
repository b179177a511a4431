// join - lets a machine into the cluster (joining.h): list the machines, create or update its
// Machine object, answer. The right to POST to the path of the role was checked before.
#include "actors/apiserver/http/routes/join.h"
#include "actors/apiserver/http/joining.h"
#include "actors/apiserver/http/tables.h"
#include "actors/shared/host/settings_folder.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/fs.h"
#include "runtime/format/json_writer.h"

enum { PKI_FILE_MAX_BYTES = 64 * 1024, PKI_FILES = 5, SETTINGS_MAX_BYTES = 4 << 20 };

typedef struct {
    Machines__Machine *wanted;
    machines_t all;
} join_state_t;

static void refuse(gateway_request_t *r, int code, const char *reason, const char *why) {
    gateway_send_status(r, status_new(&r->arena, code, reason, why));
}

static void start(actor_t *me, gateway_request_t *r) {
    const char *why;
    if (!streq(r->http->method, "POST")) {
        gateway_send_status(r, translate_not_allowed(&r->arena));
        return;
    }
    join_state_t *join = r->state;
    join->wanted = joining_read(&r->arena, r->route.name, r->http->body, &why);
    if (!join->wanted) {
        refuse(r, 400, "BadRequest", why);
        return;
    }
    r->ask = api_list(me, &machine_kind, NULL, NULL, NULL, 0, NULL, r->id);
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

// A master that would serve without the audit policy is not let in.
static err_t read_settings(const gateway_state_t *g, arena_t *arena, const char **ret, why_t *why) {
    text_t text = {.arena = arena};
    const char *path = g->args.settings_file;
    const err_t err = path ? fs_read(path, SETTINGS_MAX_BYTES, &text, why) : ERR_OK;
    node_t *values;
    *ret = text.len ? text.at : NULL;
    if (err || !path) return err == ERR_NOT_FOUND ? ERR_OK : err;
    const bool is_damaged =
        node_parse_json(arena, text_str(&text), text.len, SIZE_MAX, &values, why);
    const node_t *unread = is_damaged ? NULL : values->first;
    while (unread && unread->type != NODE_NULL) unread = unread->next;
    if (!is_damaged && !unread) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the master that answers could not read its setting %s at its start. Correct "
                   "that, and restart Troupe there",
                   unread ? unread->key : SETTINGS_IN_USE_FILE);
}

static void send_answer(actor_t *me, gateway_request_t *r, const join_state_t *join) {
    joining_file_t files[PKI_FILES];
    bool is_master = streq(machine_role(join->wanted), MACHINE_ROLE_MASTER);
    size_t files_len = is_master ? read_files(actor_state(me), &r->arena, files) : 0;
    const char *settings = NULL;
    why_t why;
    const err_t err = is_master ? read_settings(actor_state(me), &r->arena, &settings, &why) : 0;
    if (err) return gateway_send_status(r, status_from_err(&r->arena, err, why.text));
    uint64_t cluster_id = link_cluster_claim(actor_cluster(me)).id;
    text_t body = TEXT_HEAP;
    joining_answer(&body, &join->all, join->wanted, cluster_id, files, files_len, settings);
    http_answer(r->http, 200, "application/json", NULL, &body);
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

void join_send_answer(actor_t *me, gateway_request_t *r, const Api__ListReply *machines,
                      const Machines__Machine *joined) {
    join_state_t join = {.wanted = (Machines__Machine *)joined};
    why_t why;
    err_t err = read_machines(&r->arena, machines, &join.all, &why);
    if (err)
        gateway_send_status(r, status_from_err(&r->arena, err, why.text));
    else
        send_answer(me, r, &join);
}

static uint64_t update(actor_t *me, gateway_request_t *r) {
    const Machines__Machine *m = ((const join_state_t *)r->state)->wanted;
    const char *patch = json_printf(&r->arena, "{'spec':{'address':'%s'}}", m->spec->address);
    return api_patch(me, &machine_kind, NULL, m->metadata->name, NULL, API__PATCH__TYPE__MERGE,
                     patch, 0, r->id);
}

static void on_machines(actor_t *me, gateway_request_t *r, uint64_t tag, const void *list) {
    join_state_t *join = r->state;
    why_t why;
    const char *refusal = "";
    err_t err = read_machines(&r->arena, list, &join->all, &why);
    if (err) {
        gateway_send_status(r, status_from_err(&r->arena, err, why.text));
        return;
    }
    switch (joining_plan(&r->arena, &join->all, join->wanted, &refusal)) {
    case JOINING_CREATE: r->ask = api_create(me, &machine_kind, &join->wanted->base, r->id); break;
    case JOINING_UPDATE: r->ask = update(me, r); break;
    case JOINING_DONE: send_answer(me, r, r->state); break;
    case JOINING_REFUSE: refuse(r, 409, "Conflict", refusal); break;
    }
}

static void on_written(actor_t *me, gateway_request_t *r, uint64_t tag, const void *reply) {
    send_answer(me, r, r->state);
}

static bool matches(const gateway_request_t *r) { return r->route.kind == ROUTE_JOIN; }

const gateway_handler_t join_route = {
    .matches = matches,
    .reads_body = true,
    .state_size = sizeof(join_state_t),
    .start = start,
    .replies = {{&api__list_reply__descriptor, on_machines}, {&api__reply__descriptor, on_written}},
};
