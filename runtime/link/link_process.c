// process_listen and process_connect: a link each, on the dispatcher "link" where no other is
// named.
#include "runtime/link/link.h"
#include "runtime/process/process_inner.h"

static const char *const link_dispatcher = "link";

static link_process_t link_process(const process_t *p) {
    const process_options_t *o = process_options(p);
    return (link_process_t){
        .context = bus_context(process_bus(p)),
        .process = o->name,
        .host = o->host,
        .boot_id = process_boot_id(p),
        .may_speak_as = o->may_speak_as ? o->may_speak_as : link_default_may_speak_as,
        .may_speak_as_arg = o->may_speak_as_arg,
        .machines = o->machines,
        .twin = o->twin,
    };
}

bool process_reaches(const process_t *p, const char *role) {
    place_t *places;
    size_t len = directory_resolve(process_directory(p), role, 0, &places);
    bool is_ready = false;
    for (size_t i = 0; i < len; i++) {
        is_ready |= places[i].ready;
        place_done(&places[i]);
    }
    free(places);
    return is_ready;
}

bool process_knows_ready(const process_t *p, const char *address) {
    place_t place;
    if (!directory_find(process_directory(p), address, &place)) return false;
    bool is_ready = place.ready;
    place_done(&place);
    return is_ready;
}

static err_t check_endpoint(const char *endpoint, const char *key_file, why_t *why) {
    if (has_prefix(endpoint, "ipc:///")) return ERR_OK;
    if (!has_prefix(endpoint, "tcp://"))
        return why_set(why, ERR_INVALID, "%s: an endpoint is ipc:///PATH or tcp://ADDRESS:PORT",
                       endpoint);
    if (!key_file)
        return why_set(why, ERR_INVALID,
                       "%s: tcp needs the files of our key and of the server's key", endpoint);
    return ERR_OK;
}

static err_t spawn_on(process_t *p, const char *dispatcher, const actor_def_t *def,
                      const char *name, const void *args, why_t *why) {
    err_t e = ERR_OK;
    if (!process_has_dispatcher(p, dispatcher)) e = process_add_dispatcher(p, dispatcher, why);
    return e ? e : process_spawn(p, dispatcher, def, name, args, NULL, why);
}

// "listen:/run/troupe/troupe.sock", "connect:10.0.0.1:6440"; *returned*.
static char *name_of_link(const char *verb, const char *endpoint) {
    return str_printf("%s:%s", verb, strstr(endpoint, "://") + strlen("://"));
}

static err_t spawn_link(process_t *p, const char *dispatcher, const char *verb,
                        const char *endpoint, const actor_def_t *def, const link_args_t *args,
                        why_t *why) {
    CLEANUP(free_charp) char *name = name_of_link(verb, endpoint);
    return spawn_on(p, dispatcher ? dispatcher : link_dispatcher, def, name, args, why);
}

static err_t spawn_zap(process_t *p, const link_args_t *args, why_t *why) {
    place_t place;
    if (directory_find(process_directory(p), "link/zap", &place)) {
        place_done(&place);
        return ERR_OK;
    }
    return spawn_on(p, link_dispatcher, &link_zap_actor, "zap", &args->of, why);
}

err_t process_listen(process_t *p, const listen_options_t *o, why_t *why) {
    arena_t *arena = process_arena(p);
    err_t e = check_endpoint(o->endpoint, o->key_file, why);
    if (e) return e;
    bool is_tcp = has_prefix(o->endpoint, "tcp:");
    if (is_tcp ? !o->allowed_keys_dir : is_empty(o->principal))
        return why_set(why, ERR_INVALID, "%s: %s", o->endpoint,
                       is_tcp ? "no folder of allowed keys" : "no principal for its peers");
    link_args_t *args = ARENA_NEW(arena, link_args_t);
    args->of = link_process(p);
    args->listen = (listen_options_t){
        .endpoint = arena_strdup(arena, o->endpoint),
        .socket_mode = o->socket_mode,
        .socket_group = arena_strdup(arena, o->socket_group),
        .principal = arena_strdup(arena, o->principal),
        .key_file = arena_strdup(arena, o->key_file),
        .allowed_keys_dir = arena_strdup(arena, o->allowed_keys_dir),
        .is_for_parts = o->is_for_parts,
        .peer = arena_strdup(arena, o->peer),
        .peer_gid = o->peer_gid,
        .has_heartbeats = o->has_heartbeats,
    };
    if (is_tcp) e = spawn_zap(p, args, why);
    return e ? e
             : spawn_link(p, o->dispatcher, "listen", o->endpoint, &link_listen_actor, args, why);
}

err_t process_connect(process_t *p, const connect_options_t *o, why_t *why) {
    arena_t *arena = process_arena(p);
    err_t e = check_endpoint(o->endpoint, o->key_file, why);
    if (e) return e;
    if (has_prefix(o->endpoint, "tcp:") && !o->server_key_file && !o->server_key)
        return why_set(why, ERR_INVALID, "%s: the server's certificate is missing", o->endpoint);
    link_args_t *args = ARENA_NEW(arena, link_args_t);
    args->of = link_process(p);
    args->connect = (connect_options_t){
        .peer = arena_strdup(arena, or_empty(o->peer)),
        .endpoint = arena_strdup(arena, o->endpoint),
        .key_file = arena_strdup(arena, o->key_file),
        .server_key_file = arena_strdup(arena, o->server_key_file),
        .server_key = arena_strdup(arena, o->server_key),
        .is_hub = o->is_hub,
        .has_heartbeats = o->has_heartbeats,
    };
    return spawn_link(p, o->dispatcher, "connect", o->label ? o->label : o->endpoint,
                      &link_connect_actor, args, why);
}

void process_disconnect(process_t *p, const char *label) {
    CLEANUP(free_charp) char *name = name_of_link("connect", label);
    CLEANUP(free_charp) char *address = str_printf("link/%s", name);
    process_retire(p, address, "its machine was removed or changed");
}
