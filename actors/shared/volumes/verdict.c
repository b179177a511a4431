#include "actors/shared/volumes/verdict.h"
#include "actors/shared/previous/sentences.h"
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/canary.h"

enum { VERDICT_NODES_MAX = 128, PERCENT_MAX = 100 };

static const char *const copy_states[] = {
    [COPY_NEW] = "New",         [COPY_CHOSEN] = "Chosen", [COPY_STOPPED] = "Stopped",
    [COPY_SYNCING] = "Syncing", [COPY_READY] = "Ready",   [COPY_SERVING] = "Serving",
    [COPY_FAILED] = "Failed",
};
static const char *const copy_reasons[] = {
    [COPY_REASON_NONE] = "",
    [COPY_REASON_DISK_HANGS] = "DiskHangs",
    [COPY_REASON_FILES_MISSING] = "FilesMissing",
    [COPY_REASON_SYNC_BREAKS] = "SyncBreaks",
    [COPY_REASON_GONE_BACK] = "GoneBack",
};
static const char *const copy_problems[] = {
    [COPY_REASON_NONE] = "",
    [COPY_REASON_DISK_HANGS] = "its disk of the volumes does not answer; see `dmesg` there. If "
                               "that disk is sound, switch the node off and on",
    [COPY_REASON_FILES_MISSING] =
        "the files of its copy are missing or replaced; check the disk of the volumes",
    [COPY_REASON_SYNC_BREAKS] =
        "the sync of the second copy breaks off again and again, and is repeated within 5 minutes. "
        "Check that copy's disk, and that large packets reach its node (MTU)",
    [COPY_REASON_GONE_BACK] = "its disk has gone back to an older image",
};
static const char *const handovers[] = {[HANDOVER_NONE] = "",
                                        [HANDOVER_GENTLE] = "Gentle",
                                        [HANDOVER_URGENT] = "Urgent"};

// ---- changes ------------------------------------------------------------------------------------
volume_copy_t volume_copy_new(const char *node, int64_t id, copy_state_t state) {
    return (volume_copy_t){.node = node,
                           .id = id,
                           .state = state,
                           .address = "",
                           .problem = "",
                           .leader = "",
                           .peer = ""};
}

void volume_copy_set_reason(volume_copy_t *copy, copy_reason_t reason) {
    copy->reason = reason;
    copy->problem = copy_problems[reason];
}

verdict_t verdict_new(const char *node, copy_state_t state, int64_t revision) {
    return (verdict_t){.epoch = revision,
                       .term = revision,
                       .primary = volume_copy_new(node, revision, state),
                       .second = volume_copy_new("", 0, COPY_NEW),
                       .percent = -1};
}

verdict_t verdict_next(const verdict_t *old, int64_t revision) {
    verdict_t next = *old;
    next.epoch = revision > old->epoch ? revision : old->epoch + 1;
    return next;
}

void verdict_begin_term(verdict_t *next) {
    next->term = next->epoch;
    next->is_whole = next->is_moving = next->has_second_lost_power = false;
    next->handover = HANDOVER_NONE;
    next->percent = -1;
    next->comparison = 0;
}

void verdict_begin_doubt(verdict_t *next) {
    next->is_doubted = true;
    next->is_whole = next->is_moving = next->primary.is_heard = next->second.is_heard = false;
    next->handover = HANDOVER_NONE;
}

void verdict_set_second(verdict_t *next, const char *node) {
    if (verdict_has_usable_second(next)) next->former = next->second.node;
    verdict_begin_term(next);
    next->second = volume_copy_new(node, next->epoch, COPY_NEW);
    next->different_bytes = next->compared_wall_s = 0;
}

void verdict_choose(verdict_t *next, const char *node) {
    const char *other = streq(next->primary.node, node) ? next->second.node : next->primary.node;
    verdict_set_second(next, other);
    next->primary = volume_copy_new(node, next->epoch, COPY_CHOSEN);
    next->is_doubted = next->is_alone = false;
}

void verdict_request_comparison(verdict_t *next) {
    next->compared_wall_s = 0;
    if (next->comparison) next->comparison = next->epoch;
}

// ---- the text -----------------------------------------------------------------------------------
static int64_t number_at(const node_t *map, const char *key, int64_t otherwise) {
    const node_t *value = node_get(map, key);
    int64_t number = 0;
    return value && node_is_int(value, &number) && number >= 0 && number < INT64_MAX / 2
               ? number
               : otherwise;
}

static bool is_true_at(const node_t *map, const char *key) {
    const node_t *value = node_get(map, key);
    return value && value->type == NODE_BOOL && value->is_true;
}

// Returns `len` for a word that is not among these.
static size_t word_at(const node_t *map, const char *key, const char *const *words, size_t len) {
    size_t at = 0;
    while (at < len && !streq(words[at], or_empty(node_get_str(map, key)))) at++;
    return at;
}

static copy_reason_t parse_reason(const node_t *map) {
    const char *word = node_get_str(map, "reason");
    if (!word) word = previous_copy_reason(node_get_str(map, "problem"));
    for (size_t i = 0; word && i < LENGTH_OF(copy_reasons); i++)
        if (streq(copy_reasons[i], word)) return (copy_reason_t)i;
    return COPY_REASON_NONE;
}

static bool parse_copy(const node_t *map, volume_copy_t *ret) {
    const size_t state = word_at(map, "state", copy_states, LENGTH_OF(copy_states));
    *ret = (volume_copy_t){.node = or_empty(node_get_str(map, "node")),
                           .id = number_at(map, "id", 0),
                           .state = (copy_state_t)state,
                           .address = or_empty(node_get_str(map, "address")),
                           .reason = parse_reason(map),
                           .problem = or_empty(node_get_str(map, "problem")),
                           .waits_for = node_get_str(map, "waitsFor"),
                           .is_tunnelled = is_true_at(map, "tunnelled"),
                           .bytes = number_at(map, "bytes", 0),
                           .term = number_at(map, "term", 0),
                           .can_compare = is_true_at(map, "compares"),
                           .stamp = number_at(map, "stamp", 0),
                           .is_heard = is_true_at(map, "heard"),
                           .leader = or_empty(node_get_str(map, "leader")),
                           .peer = or_empty(node_get_str(map, "peer"))};
    return state < LENGTH_OF(copy_states);
}

bool verdict_parse(arena_t *arena, const char *text, verdict_t *ret) {
    node_t *map = NULL;
    why_t why;
    if (!text || node_parse_json(arena, text, strlen(text), VERDICT_NODES_MAX, &map, &why))
        return false;
    const size_t handover = word_at(map, "handover", handovers, LENGTH_OF(handovers));
    *ret = (verdict_t){.epoch = number_at(map, "epoch", 0),
                       .term = number_at(map, "term", 0),
                       .port = number_at(map, "port", 0),
                       .former = node_get_str(map, "former"),
                       .is_whole = is_true_at(map, "whole"),
                       .is_doubted = is_true_at(map, "doubted"),
                       .is_alone = is_true_at(map, "alone"),
                       .is_moving = is_true_at(map, "moving"),
                       .is_primary_away = is_true_at(map, "primaryAway"),
                       .is_second_away = is_true_at(map, "secondAway"),
                       .has_second_lost_power = is_true_at(map, "secondLostPower"),
                       .compared_wall_s = number_at(map, "comparedAt", 0),
                       .comparison = number_at(map, "comparison", 0),
                       .different_bytes = number_at(map, "differentBytes", 0),
                       .handover = (handover_t)handover,
                       .percent = number_at(map, "percent", -1)};
    const bool has_port =
        ret->port >= VERDICT_FIRST_PORT && ret->port < VERDICT_FIRST_PORT + VERDICT_PORTS;
    return parse_copy(node_get(map, "primary"), &ret->primary) &&
           parse_copy(node_get(map, "second"), &ret->second) && *ret->primary.node &&
           !streq(ret->primary.node, ret->second.node) && handover < LENGTH_OF(handovers) &&
           ret->term && ret->term <= ret->epoch && (has_port || !ret->port) &&
           ret->percent <= PERCENT_MAX;
}

bool verdict_of(arena_t *arena, const Core__PersistentVolume *volume, verdict_t *ret) {
    return volume_is_replicated(volume) &&
           verdict_parse(arena, object_annotation(&volume->base, ANNOTATION_VERDICT), ret);
}

static void add_copy(text_t *out, const char *key, const volume_copy_t *c) {
    json_addf(out, ",'%s':{'node':'%s','state':'%s','id':%lld,'term':%lld,'bytes':%lld", key,
              c->node, copy_states[c->state], (long long)c->id, (long long)c->term,
              (long long)c->bytes);
    if (c->stamp) json_addf(out, ",'stamp':%lld", (long long)c->stamp);
    if (*c->address) json_addf(out, ",'address':'%s'", c->address);
    if (c->can_compare) json_addf(out, ",'compares':true");
    if (c->is_tunnelled) json_addf(out, ",'tunnelled':true");
    if (c->reason) json_addf(out, ",'reason':'%s'", copy_reasons[c->reason]);
    if (*c->problem) json_addf(out, ",'problem':'%s'", c->problem);
    if (c->waits_for) json_addf(out, ",'waitsFor':'%s'", c->waits_for);
    if (c->is_heard) json_addf(out, ",'heard':true,'leader':'%s','peer':'%s'", c->leader, c->peer);
    text_add(out, "}");
}

const char *verdict_print(arena_t *arena, const verdict_t *v) {
    text_t out = {.arena = arena};
    json_addf(&out, "{'whole':%s", json_bool(v->is_whole));
    if (v->is_doubted) json_addf(&out, ",'doubted':true");
    if (v->is_alone) json_addf(&out, ",'alone':true");
    if (v->is_moving) json_addf(&out, ",'moving':true");
    if (v->is_primary_away) json_addf(&out, ",'primaryAway':true");
    if (v->is_second_away) json_addf(&out, ",'secondAway':true");
    if (v->has_second_lost_power) json_addf(&out, ",'secondLostPower':true");
    if (v->handover) json_addf(&out, ",'handover':'%s'", handovers[v->handover]);
    if (v->percent >= 0) json_addf(&out, ",'percent':%lld", (long long)v->percent);
    if (v->compared_wall_s) json_addf(&out, ",'comparedAt':%lld", (long long)v->compared_wall_s);
    if (v->comparison && v->is_whole)
        json_addf(&out, ",'comparison':%lld", (long long)v->comparison);
    if (v->different_bytes)
        json_addf(&out, ",'differentBytes':%lld", (long long)v->different_bytes);
    add_copy(&out, "primary", &v->primary);
    add_copy(&out, "second", &v->second);
    if (v->former && !v->is_whole && !verdict_copy_on(v, v->former))
        json_addf(&out, ",'former':'%s'", v->former);
    json_addf(&out, ",'port':%lld,'term':%lld,'epoch':%lld}", (long long)v->port,
              (long long)v->term, (long long)v->epoch);
    return text_str(&out);
}

const char *verdict_patch(arena_t *arena, const verdict_t *next) {
    return json_printf(arena, "{'metadata':{'annotations':{'" ANNOTATION_VERDICT "':'%s'}}}",
                       verdict_print(arena, next));
}

// ---- questions ----------------------------------------------------------------------------------
static bool is_same_copy(const volume_copy_t *a, const volume_copy_t *b) {
    return streq(a->node, b->node) && a->id == b->id && a->state == b->state &&
           streq(a->address, b->address) && a->reason == b->reason &&
           streq(a->problem, b->problem) && streq(or_empty(a->waits_for), or_empty(b->waits_for)) &&
           a->is_tunnelled == b->is_tunnelled && a->bytes == b->bytes && a->term == b->term &&
           a->stamp == b->stamp && a->can_compare == b->can_compare && a->is_heard == b->is_heard &&
           (!a->is_heard || (streq(a->leader, b->leader) && streq(a->peer, b->peer)));
}

bool verdict_is_same(const verdict_t *a, const verdict_t *b) {
    return a->term == b->term && a->port == b->port && is_same_copy(&a->primary, &b->primary) &&
           is_same_copy(&a->second, &b->second) && a->is_whole == b->is_whole &&
           a->is_doubted == b->is_doubted && a->is_alone == b->is_alone &&
           a->is_moving == b->is_moving && a->is_primary_away == b->is_primary_away &&
           a->is_second_away == b->is_second_away && a->handover == b->handover &&
           a->has_second_lost_power == b->has_second_lost_power && a->percent == b->percent &&
           a->compared_wall_s == b->compared_wall_s && a->comparison == b->comparison &&
           a->different_bytes == b->different_bytes;
}

const volume_copy_t *verdict_copy_on(const verdict_t *verdict, const char *node) {
    if (streq(verdict->primary.node, node)) return &verdict->primary;
    return *node && streq(verdict->second.node, node) ? &verdict->second : NULL;
}

bool verdict_has_usable_second(const verdict_t *verdict) {
    return verdict->second.state == COPY_READY || verdict->second.state == COPY_STOPPED;
}

bool verdict_has_failed_in_sync(const verdict_t *v) {
    return v->primary.state == COPY_FAILED && v->primary.reason != COPY_REASON_GONE_BACK &&
           v->second.state == COPY_SYNCING;
}

bool verdict_can_compare(const verdict_t *verdict) {
    return verdict->primary.can_compare && verdict->second.can_compare;
}

const char *verdict_find_third(const verdict_t *v) {
    const bool is_later =
        v->second.is_heard && (!v->primary.is_heard || v->second.term > v->primary.term);
    const volume_copy_t *latest = is_later ? &v->second : &v->primary;
    if (!v->is_doubted || !latest->is_heard) return NULL;
    if (*latest->leader && !verdict_copy_on(v, latest->leader)) return latest->leader;
    return *latest->peer && !verdict_copy_on(v, latest->peer) ? latest->peer : NULL;
}

bool verdict_is_stale(const verdict_t *verdict, int64_t revision) {
    return revision - verdict->epoch >= VERDICT_STALE_REVISIONS &&
           !CANARY(VERDICT_OUTLASTS_RESTORE);
}

static const char *refuse_node(const verdict_t *old, const verdict_t *next, const char *node) {
    if (!verdict_copy_on(old, node)) return "the node has no copy of it";
    const bool was_primary = streq(old->primary.node, node);
    const bool leaves = !was_primary && !*next->second.node;
    if (!verdict_copy_on(next, old->primary.node) || next->port != old->port ||
        (*old->second.node ? !leaves && !verdict_copy_on(next, old->second.node)
                           : *next->second.node))
        return "a node cannot place copies";
    if (old->is_doubted && !next->is_doubted) return "a node cannot end a doubt";
    const bool takes_over = !streq(next->primary.node, old->primary.node);
    if (takes_over && (was_primary || !old->is_whole || !old->handover || next->is_whole))
        return "only a current second copy can take over, and only when it is asked to";
    if (!was_primary && ((next->is_whole && !old->is_whole) || next->handover > old->handover))
        return "the second copy cannot declare itself current or wanted";
    return NULL;
}

const char *verdict_refusal(const verdict_t *old, const verdict_t *next, const char *node,
                            int64_t revision) {
    if (next->epoch <= old->epoch) return "its replication state is older than the stored one";
    const bool begins_doubt = next->is_doubted && !next->primary.is_heard && !next->second.is_heard;
    if (verdict_is_stale(old, revision) && !begins_doubt)
        return "a restore may have brought its replication state back, so its nodes must compare "
               "their copies";
    return node ? refuse_node(old, next, node) : NULL;
}
