#include "runtime/linux/own_alias.h"
#include "runtime/linux/neighbours.h"
#include <stdio.h>

// ---- on the loopback device ---------------------------------------------------------------------
void own_alias_op_local(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *label = request->subject, *ip = request->other;
    netlink_t *nl = NULL;
    size_t len;
    const char **present = netlink_locals_of(&arena, label, &len);
    err_t err = netlink_new(&nl, &reply->why);
    for (size_t i = 0; !err && i < len; i++)
        if (ip_compare(ip_parse(present[i]), ip_parse(ip)))
            err = netlink_delete_local(nl, label, present[i], &reply->why);
    reply->err = err || !*ip ? err : netlink_add_local(nl, label, "lo", ip, &reply->why);
    netlink_destroy(&nl);
}

err_t own_alias_set_local(const char *label, const char *ip, why_t *why) {
    const keeper_reply_t reply =
        keeper_call(own_alias_op_local, NULL, &(keeper_request_t){label, ip});
    return keeper_result(&reply, why);
}

// ---- in the node's subnet -----------------------------------------------------------------------
static void release(own_alias_t *a) {
    if (*a->device) (void)!netlink_hold_address(a->netlink, a->device, a->ip, 0, NULL);
    *a->device = *a->ip = 0; // after a failure it expires
}

static err_t choose(own_alias_t *a, const char *node_ip, const char *ip, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *device = neighbours_device_for(&arena, node_ip, ip);
    if (!device) return why_set(why, ERR_INVALID, "it is not in the subnet of this node's address");
    err_t err = a->netlink ? ERR_OK : netlink_new(&a->netlink, why);
    if (err) return err;
    snprintf(a->device, sizeof a->device, "%s", device);
    snprintf(a->ip, sizeof a->ip, "%s", ip);
    return ERR_OK;
}

void own_alias_op_held(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    own_alias_t *a = arg;
    why_t *why = &reply->why;
    if (request->number == OWN_ALIAS_RELEASE || !streq(a->ip, request->other)) release(a);
    if (request->number == OWN_ALIAS_RELEASE) return;
    err_t err = *a->device ? ERR_OK : choose(a, request->subject, request->other, why);
    if (!err)
        err = request->number == OWN_ALIAS_PROBE
                  ? neighbours_watch(&a->probe_fd, a->device, a->ip, why)
                  : netlink_hold_address(a->netlink, a->device, a->ip, a->lifetime_s, why);
    if (!err && request->number == OWN_ALIAS_ANNOUNCE)
        err = neighbours_announce(&a->arp_fd, a->device, a->ip, why);
    reply->err = err ? err : why_set(why, ERR_OK, "%s", a->device);
}

err_t own_alias_change(own_alias_t *alias, own_alias_step_t step, const char *node_ip,
                       const char *ip, why_t *why) {
    const keeper_reply_t reply =
        keeper_call(own_alias_op_held, alias, &(keeper_request_t){node_ip, ip, step});
    return why_set(why, reply.err, "%s", reply.why.text);
}

void own_alias_done(own_alias_t *alias) {
    netlink_destroy(&alias->netlink);
    close_fdp(&alias->arp_fd);
    close_fdp(&alias->probe_fd);
}
