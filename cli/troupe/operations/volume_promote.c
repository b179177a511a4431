// volume_promote - makes a person's choice the current copy of a replicated volume.
#include "actors/machine/admin/admin_api.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/call/step_client.h"
#include "cli/troupe/operations/volume_move.h"
#include "cli/troupe/operations/volume_verdict.h"
#include "runtime/api/print/table.h"
#include "runtime/client/api_client.h"

typedef struct {
    const store_ops_t *ops;
    arena_t *arena;
    volume_verdict_t read;
    const char *node;
    int64_t age_ms;      // since the node's file was last written, also by DRBD at a start
    int64_t id, term;    // the copy's record has these; 0: there is no record
    bool has_lost_power; // the verdict may not say so yet
} promotion_t;

static err_t check_node(const promotion_t *p, why_t *why) {
    void *node;
    const err_t err = admin_get(p->read.client, p->arena, &node_kind, "", p->node, &node, why);
    const char *offer = err ? NULL : object_label(node, LABEL_DRBD);
    if (err || !offer || streq(offer, "true")) return err;
    return why_set(why, ERR_UNSUPPORTED, "node %s cannot use DRBD: %s. Mend that first", p->node,
                   offer);
}

static err_t examine_copy(promotion_t *p, why_t *why) {
    Steps__Step *step = local_volume_step(p->arena, p->node, STEPS__STEP__ACTION__EXAMINE_REPLICA);
    const Steps__Report *report;
    step->volumes[0]->folder = p->read.volume->metadata->name;
    const err_t err = step_client_call((step_client_t){.arena = p->arena, .vars = &p->ops->vars},
                                       step, &report, why);
    if (err) return err;
    if (!report->replica)
        return why_set(why, ERR_MALFORMED, "node %s has not described its copy", p->node);
    p->age_ms = report->replica->age_ms;
    p->id = report->replica->id;
    p->term = report->replica->term;
    p->has_lost_power = report->replica->has_lost_power;
    const volume_copy_t *copy = verdict_copy_on(&p->read.verdict, p->node);
    if (copy && copy->state == COPY_SYNCING && !p->read.verdict.is_doubted)
        return why_set(why, ERR_CONFLICT,
                       "the copy on %s is in the middle of a sync, and not usable. `sudo troupe "
                       "volume list` there may show an earlier one in the trash",
                       p->node);
    return ERR_OK;
}

static void add_loss(text_t *text, const char *node) {
    text_addf(text,
              "All that only %1$s has is LOST to the claim. If %1$s runs without a link to the "
              "masters, switch it off first: its pods would go on writing.\n",
              node);
}

static bool stays_alone(const promotion_t *p) {
    const verdict_t *v = &p->read.verdict;
    return p->id && streq(v->primary.node, p->node) && verdict_has_failed_in_sync(v);
}

static const char *describe(const promotion_t *p) {
    const verdict_t *v = &p->read.verdict;
    const bool is_primary = streq(v->primary.node, p->node);
    const char *other = is_primary ? v->second.node : v->primary.node;
    const volume_copy_t *own = verdict_copy_on(v, p->node);
    text_t text = {.arena = p->arena};
    const bool is_recorded = own && own->id == p->id && own->term <= p->term;
    text_addf(&text, "Claim %s goes on with the copy on %s", p->read.claim, p->node);
    if (p->id)
        text_addf(
            &text,
            ", which is at least %s old. It may be much older if that node has restarted since.\n",
            human_duration(p->arena, p->age_ms));
    else
        text_add(&text,
                 ". That file was put there, as from a backup, and lacks all later writes.\n");
    if (own && own->state == COPY_FAILED)
        text_add(&text, "Its disk has FAILED, so it may lack writes, or be damaged.\n");
    const bool may_lack_writes =
        own == &v->second && (v->has_second_lost_power || (v->is_whole && p->has_lost_power));
    if (may_lack_writes)
        text_add(&text, "It has lost power, so it may lack the last confirmed writes.\n");
    if (v->different_bytes)
        text_add(&text, "The two copies differ, and this one may be the damaged one.\n");
    if (!v->is_doubted && !v->different_bytes && is_recorded && own->state != COPY_FAILED &&
        !may_lack_writes && (is_primary || v->is_whole))
        text_add(&text, "That copy is current, so no confirmed write is lost.\n");
    else if (*other)
        add_loss(&text, other);
    // After a restore, the verdict may lack the node with the newest data.
    const char *const more[] = {own ? NULL : v->second.node, verdict_find_third(v)};
    for (size_t i = 0; v->is_doubted && i < LENGTH_OF(more); i++)
        if (!is_empty(more[i]) && !streq(more[i], p->node)) add_loss(&text, more[i]);
    text_add(&text, "Pods that still have the volume are killed.");
    if (stays_alone(p))
        text_add(&text, " The volume then has ONE copy, since a sync would read the failed blocks "
                        "again. It stops if a pod reads one. After the repair of the disk, type "
                        "this command again for a second copy.");
    else if (*other)
        text_addf(&text, " The copy on %s goes to its trash, and is made anew.", other);
    return text.at;
}

static err_t promote(promotion_t *p, why_t *why) {
    err_t err = volume_verdict_read(&p->read, p->arena, why);
    if (!err) err = check_node(p, why);
    if (!err) err = examine_copy(p, why);
    if (!err) err = store_confirm(p->ops, describe(p), why);
    if (err) return err;
    const verdict_t *v = &p->read.verdict;
    verdict_t next = verdict_next(v, object_revision(&p->read.volume->base));
    // In a doubt the nodes may have reported later terms than the store has had.
    if (next.epoch <= v->primary.term) next.epoch = v->primary.term + 1;
    if (next.epoch <= v->second.term) next.epoch = v->second.term + 1;
    verdict_choose(&next, p->node);
    next.is_alone = stays_alone(p);
    err = volume_verdict_write(&p->read, p->arena, &next, why);
    if (!err) printf("Node %s takes over. `troupe status` shows the progress.\n", p->node);
    return err;
}

err_t volume_promote(const store_ops_t *ops, const char *claim, const char *node, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    promotion_t p = {.ops = ops, .arena = &arena, .read.claim = claim, .node = node};
    err_t err = admin_connect(&ops->vars, 0, &p.read.client, why);
    if (!err) err = promote(&p, why);
    client_destroy(&p.read.client);
    return store_result(ops, err, why);
}
