#include "actors/machine/compare/ingress_facts.h"
#include "actors/machine/compare/nft_listing.h"
#include "actors/proxy/ingress/certificate_names.h"
#include "actors/proxy/ingress/haproxy_config.h"
#include "actors/shared/routing/gateway_api/gateway_api_plan.h"
#include "actors/shared/routing/load_balancer.h"

typedef void ingress_line_fn(nft_words_t words, state_facts_t *facts);

static void read_lines(const char *text, ingress_line_fn *read_line, state_facts_t *facts) {
    CLEANUP(free_charp) char *copy = str_dup(text);
    for (char *rest = copy, *line; (line = strsep(&rest, "\n"));)
        if (*line != '#') read_line(nft_listing_words(facts->arena, line), facts);
}

// Turns a key of the map (haproxy_config.c) back into a host and a path.
static const char *route_key(arena_t *arena, const char *key) {
    text_t text = {.arena = arena};
    bool is_fence = *key == '~';
    const char *host = key + is_fence, *end = host + strcspn(host, "|!"), *at = strchr(host, '@');
    text_add(&text, is_fence ? "protected paths " : "route ");
    if (at) text_addf(&text, "%.*s://", (int)(at - host), host);
    if (at) host = at + 1;
    text_addf(&text, "%s%.*s", *end == '!' ? "*." : "", (int)(end - host), host);
    for (end += *end != 0; end[0] && end[1]; end += 2)
        text_addc(&text, (char)strtoul((char[]){end[0], end[1], 0}, NULL, 16));
    if (!*end) text_add(&text, "*");
    return text_str(&text);
}

// The line is "[ID] KEY BACKEND".
static void read_route(nft_words_t words, state_facts_t *facts) {
    if (words.len == 2 || words.len == 3)
        state_facts_add(facts, FACTS_INGRESS, route_key(facts->arena, words.at[words.len - 2]),
                        words.at[words.len - 1]);
}

static void add_server(const char *backend, const char *server, state_facts_t *facts) {
    state_facts_add(facts, FACTS_INGRESS, arena_printf(facts->arena, "backend %s", backend),
                    server);
}

static void read_server(nft_words_t words, state_facts_t *facts) {
    enum { BACKEND = 1, SERVER = 3, ADMIN_STATE = 6 };
    if (words.len > ADMIN_STATE && streq(words.at[ADMIN_STATE], "0") &&
        strchr(words.at[BACKEND], '_')) // the others lead to HAProxy itself
        add_server(words.at[BACKEND], words.at[SERVER], facts);
}

// The line is "PATH HOST…".
static void read_certificate(nft_words_t words, state_facts_t *facts) {
    const char *slash = strrchr(words.at[0], '/');
    for (size_t i = 1; slash && i < words.len; i++) {
        const char *host = streq(words.at[i], "!*") ? "other hosts" : words.at[i];
        state_facts_add(facts, FACTS_INGRESS,
                        arena_printf(facts->arena, "certificate for %s", host), slash + 1);
    }
}

void ingress_facts_read_routes(const char *answer, state_facts_t *facts) {
    read_lines(answer, read_route, facts);
}

// A line is "[ID] KEY VALUE". An error has more words.
void ingress_facts_read_table(const char *answer, state_facts_t *facts) {
    for (char *rest = arena_strdup(facts->arena, answer), *line; (line = strsep(&rest, "\n"));) {
        if (has_prefix(line, "0x")) strsep(&line, " ");
        const char *key = strsep(&line, " ");
        if (line && !strchr(line, ' '))
            state_facts_add(facts, FACTS_INGRESS,
                            arena_printf(facts->arena, "row %s of the Gateways", key), line);
    }
}

void ingress_facts_read_servers(const char *answer, state_facts_t *facts) {
    read_lines(answer, read_server, facts);
}

void ingress_facts_read_certificates(const char *answer, state_facts_t *facts) {
    read_lines(answer, read_certificate, facts);
}

// ---- what the API wants -------------------------------------------------------------------------
typedef struct {
    const wanted_world_t *world;
    const state_facts_t *real;
    map_t certificate_ids; // by the key of their Secret
} ingress_wanted_t;

static const Core__Service *find_service(void *arg, const char *key) {
    return wanted_world_service(((ingress_wanted_t *)arg)->world, key);
}

static const char *certificate_id(void *arg, const char *key) {
    return map_get(&((ingress_wanted_t *)arg)->certificate_ids, key);
}

// The node reports them under the name of the file.
static const char *certificate_names(void *arg, const char *key) {
    const state_facts_t *real = ((ingress_wanted_t *)arg)->real;
    return or_empty(
        state_facts_given(real, arena_printf(real->arena, "%s.pem", certificate_id(arg, key))));
}

static const char *secret_problem(void *arg, const char *key) {
    return certificate_id(arg, key) ? NULL : "it is not listed";
}

static haproxy_slices_t find_slices(void *arg, const char *service_key) {
    wanted_slices_t slices = wanted_world_slices(((ingress_wanted_t *)arg)->world, service_key);
    return (haproxy_slices_t){.at = slices.at, .len = slices.len};
}

static void want_plan(const node_wanted_t *w, const ingress_plan_t *plan, ingress_wanted_t *found) {
    arena_t *arena = w->wanted->arena;
    haproxy_servers_t servers = haproxy_servers_of(arena, plan, find_slices, found, NULL);
    for (size_t i = 0; i < servers.len; i++)
        add_server(servers.at[i].backend, servers.at[i].name, w->wanted);
    const haproxy_host_t host = {.folder = "",
                                 .certificate_id = certificate_id,
                                 .certificate_names = certificate_names,
                                 .arg = found};
    haproxy_files_t files = haproxy_config_render(arena, &host, plan, &servers);
    ingress_facts_read_routes(files.routes, w->wanted);
    ingress_facts_read_table(or_empty(files.table), w->wanted);
    ingress_facts_read_certificates(files.certificate_list, w->wanted);
    vec_done(&servers);
}

static bool has_web_port_owner(const wanted_world_t *world) {
    for (size_t i = 0; i < world->services.len; i++)
        if (load_balancer_has_web_port((const Core__Service *)world->services.at[i])) return true;
    return false;
}

static bool has_gateways(const wanted_world_t *world) {
    for (size_t i = 0; i < world->services.len; i++)
        if (load_balancer_is_of_gateway((const Core__Service *)world->services.at[i])) return true;
    return false;
}

static const ProtobufCMessage *find_namespace(void *arg, const char *name) {
    const admin_list_t *all = &((ingress_wanted_t *)arg)->world->namespaces;
    for (size_t i = 0; i < all->len; i++)
        if (streq(object_meta_read(all->at[i])->name, name)) return all->at[i];
    return NULL;
}

static gateway_api_plan_t plan_gateways(arena_t *arena, ingress_wanted_t *found) {
    const wanted_world_t *world = found->world;
    gateway_api_view_t view = {.is_on = true,
                               .has_pool = world->settings.pool.len,
                               .services = {.at = (const void *)world->services.at,
                                            .len = world->services.len},
                               .find_service = find_service,
                               .find_namespace = find_namespace,
                               .secret_problem = secret_problem,
                               .published = wanted_world_system_map(world, GATEWAY_API_MAP),
                               .arg = found};
    for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++)
        view.lists[k] = (gateway_api_list_t){.at = (const void *)world->gateway_api[k].at,
                                             .len = world->gateway_api[k].len};
    return gateway_api_plan(arena, &view);
}

static void read_ids(arena_t *arena, ingress_wanted_t *found, const char *name) {
    const Core__ConfigMap *list = wanted_world_system_map(found->world, name);
    for (size_t i = 0; list && i < list->n_data; i++)
        map_put(&found->certificate_ids, or_empty(list->data[i]->value),
                arena_strdup(arena, or_empty(list->data[i]->key)));
}

void ingress_facts_want(const node_wanted_t *w) {
    const wanted_world_t *world = w->world;
    if (!world->settings.has_ingress) return;
    ingress_wanted_t found = {.world = world, .real = w->real};
    read_ids(w->wanted->arena, &found, INGRESS_CERTIFICATES_NAME);
    read_ids(w->wanted->arena, &found, GATEWAY_API_MAP);
    const ingress_view_t view = {
        .ingresses = (const void *)world->ingresses.at,
        .ingresses_len = has_web_port_owner(world) ? 0 : world->ingresses.len,
        .classes = {.at = (const void *)world->classes.at, .len = world->classes.len},
        .find_service = find_service,
        .secret_problem = secret_problem,
        .arg = &found};
    CLEANUP(ingress_plan_done) ingress_plan_t plan = ingress_plan(w->wanted->arena, &view);
    certificate_names_apply(w->wanted->arena, &plan, certificate_names, &found);
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t gateways = plan_gateways(w->wanted->arena, &found);
    if (has_gateways(world)) gateway_api_plan_merge(&gateways, &plan);
    haproxy_config_place_authorities(w->wanted->arena, "", &(map_t){0}, &plan);
    if (plan.served.len || plan.gateways) want_plan(w, &plan, &found);
    map_done(&found.certificate_ids);
}
