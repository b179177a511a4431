#include "actors/proxy/policy/policy_blocks.h"
#include "runtime/base/vec.h"

typedef unsigned __int128 address_number_t;
typedef struct {
    address_number_t first, last;
} address_span_t;
typedef VEC(address_span_t) address_spans_t;

static bool span_parse(const char *text, ip_family_t family, address_span_t *ret_span) {
    cidr_t cidr;
    if (!cidr_parse_sloppy(text, &cidr) || cidr.ip.family != family) return false;
    address_number_t number = 0, host_mask = 0;
    for (size_t i = 0; i < ip_len(cidr.ip); i++) number = number << 8 | cidr.ip.at[i];
    for (size_t i = (size_t)cidr.bits; i < 8 * ip_len(cidr.ip); i++) host_mask = host_mask << 1 | 1;
    *ret_span = (address_span_t){number & ~host_mask, number | host_mask};
    return true;
}

static const char *number_print(arena_t *arena, ip_family_t family, address_number_t number) {
    ip_t ip = {.family = family};
    for (size_t i = ip_len(ip); i-- > 0; number >>= 8) ip.at[i] = (uint8_t)number;
    return ip_print(arena, ip);
}

static int compare_spans(const void *left, const void *right) {
    const address_span_t *a = left, *b = right;
    return (a->first > b->first) - (a->first < b->first);
}

static void spans_merge(address_spans_t *spans) {
    size_t kept = 0;
    if (spans->len) qsort(spans->at, spans->len, sizeof *spans->at, compare_spans);
    for (size_t i = 0; i < spans->len; i++) {
        address_span_t span = spans->at[i], *before = kept ? &spans->at[kept - 1] : NULL;
        if (!before || (span.first > before->last && span.first - before->last > 1))
            spans->at[kept++] = span;
        else if (span.last > before->last)
            before->last = span.last;
    }
    spans->len = kept;
}

// Validation has made sure that each exception lies inside of the block.
static void add_block(const Networking__IPBlock *block, ip_family_t family, address_spans_t *out) {
    address_span_t rest, hole;
    address_spans_t holes = {0};
    if (!span_parse(block->cidr, family, &rest)) return;
    for (size_t i = 0; i < block->n_except; i++)
        if (span_parse(block->except[i], family, &hole)) vec_push(&holes, hole);
    spans_merge(&holes);
    bool has_rest = true;
    for (size_t i = 0; i < holes.len; i++) {
        hole = holes.at[i];
        if (hole.first > rest.first) vec_push(out, ((address_span_t){rest.first, hole.first - 1}));
        has_rest = hole.last < rest.last;
        rest.first = hole.last + 1;
    }
    if (has_rest) vec_push(out, rest);
    vec_done(&holes);
}

void policy_blocks_print(arena_t *arena, const policy_rule_t *rule, ip_family_t family,
                         text_t *out) {
    address_spans_t spans = {0};
    for (size_t i = 0; i < rule->peers_len; i++)
        if (rule->peers[i]->ipblock) add_block(rule->peers[i]->ipblock, family, &spans);
    spans_merge(&spans);
    for (size_t i = 0; i < spans.len; i++)
        text_addf(out, "%s-%s\n", number_print(arena, family, spans.at[i].first),
                  number_print(arena, family, spans.at[i].last));
    vec_done(&spans);
}
