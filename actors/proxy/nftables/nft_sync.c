#include "actors/proxy/nftables/nft_sync.h"
#include "actors/proxy/nftables/nft_load.h"
#include "actors/proxy/proxy_actor.h"
#include "runtime/base/log.h"
#include "runtime/client/records.h"
#include "runtime/linux/nftables.h"

#define SHARED_GROUP "" // no service has this key

// ---- what has changed ---------------------------------------------------------------------------

void nft_sync_touch(nft_sync_t *self, const char *service_key) {
    if (self->is_current) map_put(&self->changed, service_key, self);
}

void nft_sync_touch_all(nft_sync_t *self, informer_t *services) {
    if (!self->is_current) return;
    records_t all = informer_all(services);
    for (size_t i = 0; i < all.len; i++) nft_sync_touch(self, all.at[i]->key);
}

static void forget(nft_sync_t *self) {
    for (size_t i = 0; i < PROXY_FAMILIES; i++) nft_table_done(&self->tables[i]);
    map_done(&self->changed);
    map_done(&self->shared);
    text_done(&self->elements);
    self->changed = self->shared = (map_t){0};
    self->is_current = false;
}

static bool is_shared(const record_t *service) {
    const Core__ServiceSpec *spec = service ? RECORD_AS(Core__Service, service)->spec : NULL;
    return spec && (spec->n_externalips || streq(or_empty(spec->type), "LoadBalancer") ||
                    streq(or_empty(spec->sessionaffinity), "ClientIP"));
}

static const record_t *find_service(const nft_sync_input_t *input, const char *key) {
    return map_get(input->left_out, key) ? NULL : informer_get_key(input->services, key);
}

// Renders the services with these keys as one group.
static void put_group(nft_sync_t *self, const nft_sync_input_t *input, const char *group,
                      const char *const *keys, size_t len, arena_t *arena) {
    VEC(const record_t *) services = {0}, slices = {0};
    for (size_t i = 0; i < len; i++) {
        const record_t *service = find_service(input, keys[i]);
        records_t own = informer_by(input->slices, 0, keys[i]);
        if (service) vec_push(&services, service);
        for (size_t k = 0; k < own.len; k++) vec_push(&slices, own.at[k]);
    }
    for (size_t i = 0; i < input->families_len; i++) {
        proxy_objects_t objects = input->families[i];
        objects.services = records_objects(arena, (records_t){services.at, services.len});
        objects.services_len = services.len;
        objects.slices = records_objects(arena, (records_t){slices.at, slices.len});
        objects.slices_len = slices.len;
        proxy_view_t view;
        nft_elements_t out = {{arena}, {arena}, {arena}, {arena}};
        proxy_view(&objects, arena, &view);
        nft_elements(&view, arena, &out);
        nft_table_put(&self->tables[i], group, text_str(&out.elements));
        if (streq(group, SHARED_GROUP)) nft_table_put_rules(&self->tables[i], &out);
    }
    vec_done(&services);
    vec_done(&slices);
    arena_clear(arena);
}

// Returns true if the service is or was in the common group.
static bool put_service(nft_sync_t *self, const nft_sync_input_t *input, const char *key,
                        arena_t *arena) {
    bool shares = is_shared(find_service(input, key));
    bool shared = shares ? map_put(&self->shared, key, self) : map_remove(&self->shared, key);
    put_group(self, input, key, &key, shares ? 0 : 1, arena);
    return shares || shared;
}

static void put_changes(nft_sync_t *self, const nft_sync_input_t *input) {
    CLEANUP(arena_done) arena_t arena = {0};
    bool has_shared_changed = false;
    const char *key;
    // The objects lie in memory in the order of their keys, so this is faster than a map's order.
    records_t all = self->is_current ? (records_t){0} : informer_all(input->services);
    for (size_t i = 0; i < all.len; i++)
        has_shared_changed |= put_service(self, input, all.at[i]->key, &arena);
    for (size_t at = 0; map_next(&self->changed, &at, &key, NULL);)
        has_shared_changed |= put_service(self, input, key, &arena);
    map_done(&self->changed);
    self->is_current = true;
    if (!has_shared_changed) return;
    const char **keys = map_sorted_keys(&self->shared);
    put_group(self, input, SHARED_GROUP, keys, map_len(&self->shared), &arena);
    free(keys);
}

// ---- the program --------------------------------------------------------------------------------

// Without a table iptables routes the services, so they have rules either way.
static void fail(nft_sync_t *self, actor_t *me) {
    rule_program_fail(&self->program, me, self->phase == NFT_LOADING ? "nftables" : "nft", true);
    forget(self);
    self->phase = NFT_FAILED;
}

static void run(nft_sync_t *self, actor_t *me, nft_phase_t phase, const text_t *input) {
    self->phase = phase;
    self->program.commits++;
    actor_count(me, "proxy_nftables_transactions_total", 1);
    if (!rule_program_run(&self->program, me, (const char *const[]){"nft", "-f", "-", NULL}, input))
        fail(self, me);
}

// If this fails, the dormant tables stay, and nft replaces them at the next try.
static void load(nft_sync_t *self, actor_t *me) {
    const char *const argv[] = {"/proc/self/exe", PROXY_LOAD_VERB, NULL};
    self->phase = NFT_LOADING;
    self->program.commits += NFT_LOAD_COMMITS;
    if (!rule_program_run(&self->program, me, argv, &self->elements)) fail(self, me);
    text_done(&self->elements);
}

static void child_ended(nft_sync_t *self, actor_t *me) {
    if (!rule_program_has_worked(&self->program)) return fail(self, me);
    if (self->elements.len) return load(self, me);
    rule_program_succeed(&self->program);
    self->has_table = self->phase != NFT_REMOVING;
    self->phase = NFT_IDLE;
}

void nft_sync_write(nft_sync_t *self, actor_t *me, const nft_sync_input_t *input) {
    if (self->phase != NFT_IDLE) return;
    text_t commands = TEXT_HEAP;
    put_changes(self, input);
    for (size_t i = 0; i < input->families_len; i++) {
        nft_table_t *table = &self->tables[i];
        const char *pod_range = input->families[i].cluster_cidr;
        // A table that carries traffic must be replaced in one transaction, so nft gets all of it.
        if (table->chains || nftables_has_table(nft_family(table->is_ipv6), NFT_SERVICES_TABLE))
            nft_table_print(table, pod_range, &commands);
        else
            nft_table_print_new(table, pod_range, &commands, &self->elements);
    }
    if (commands.len) run(self, me, NFT_WRITING, &commands);
    text_done(&commands);
}

void nft_sync_remove(nft_sync_t *self, actor_t *me) {
    if (self->phase != NFT_IDLE) return;
    forget(self);
    if (!self->has_table) return rule_program_succeed(&self->program);
    text_t commands = {.arena = actor_arena(me)};
    nft_table_print_removal(false, &commands);
    if (nftables_has_table("ip6", NFT_SERVICES_TABLE)) nft_table_print_removal(true, &commands);
    run(self, me, NFT_REMOVING, &commands);
}

void nft_sync_check(nft_sync_t *self, actor_t *me) {
    for (size_t i = 0; i < PROXY_FAMILIES && self->phase == NFT_IDLE; i++) {
        const nft_table_t *table = &self->tables[i];
        if (!table->chains || nftables_has_table(nft_family(table->is_ipv6), NFT_SERVICES_TABLE))
            continue;
        log_warn(actor_address(me),
                 "another program has deleted the table " NFT_SERVICES_TABLE ": writing it again");
        forget(self);
    }
}

bool nft_sync_on_fd(nft_sync_t *self, actor_t *me, int fd) {
    child_state_t state =
        nft_sync_is_busy(self) ? child_ready(&self->program.child, me, fd) : CHILD_NOT_MINE;
    if (state == CHILD_DONE) child_ended(self, me);
    return state != CHILD_NOT_MINE;
}

bool nft_sync_on_timer(nft_sync_t *self, actor_t *me, uint64_t tag) {
    if (nft_sync_is_busy(self)) return child_timer(&self->program.child, me, tag) != CHILD_NOT_MINE;
    if (self->phase != NFT_FAILED || tag != self->program.retry_tag) return false;
    self->phase = NFT_IDLE;
    return true;
}

void nft_sync_start(nft_sync_t *self, uint64_t first_tag) {
    *self = (nft_sync_t){.tables[1].is_ipv6 = true,
                         .has_table = nftables_has_active_table("ip", NFT_SERVICES_TABLE)};
    rule_program_init(&self->program, first_tag, "nftables");
}

void nft_sync_stop(nft_sync_t *self, actor_t *me) {
    forget(self);
    rule_program_done(&self->program, me);
}
