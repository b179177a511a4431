#include "actors/shared/catalog/catalog_record.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"

static void share_last_copy(const Catalog__Repository *r, Catalog__Entry *entry) {
    const Catalog__Copy *last = r->n_copies ? r->copies[r->n_copies - 1] : NULL;
    entry->is_elsewhere = r->is_elsewhere;
    entry->copy = last && !r->is_elsewhere ? last->id : "";
    entry->note = r->is_elsewhere ? "only in the folder of its node" : "";
    CATALOG_EACH(other, r, entries)
        if (*entry->copy && streq(other->copy, entry->copy) && *other->note)
            entry->note = other->note;
}

void catalog_record(arena_t *arena, Catalog__Repository *r, const char *claim,
                    const catalog_outcome_t *outcome) {
    Catalog__Entry *entry = catalog_add_entry(arena, r, outcome->backup);
    entry->claim = claim;
    if (outcome->copy) {
        entry->copy = outcome->copy->id;
        entry->note = outcome->is_torn ? "not of one moment" : "";
        entry->is_elsewhere = r->is_elsewhere = false;
    } else if (*entry->copy) {
        return; // an earlier attempt has recorded it
    } else if (outcome->is_skipped) {
        share_last_copy(r, entry);
    } else if (outcome->failure) {
        entry->note = outcome->failure;
    } else if (outcome->near_node && !*r->failure) {
        entry->note = arena_printf(arena, "only in the folder of %s; mount one share on all nodes",
                                   outcome->near_node);
    } else {
        entry->note = arena_printf(arena, "the new copy cannot be read back%s%s",
                                   *r->failure ? ": " : "", r->failure);
    }
}

void catalog_record_gap(arena_t *arena, Catalog__Copy *backup, const char *owner,
                        const char *what) {
    CATALOG_EACH(gap, backup, gaps)
        if (streq(gap->owner, owner) && streq(gap->what, what)) return;
    Catalog__Gap *added = msg_new(arena, &catalog__gap__descriptor);
    added->owner = owner;
    added->what = what;
    REPEATED_ADD(arena, backup, gaps, added);
}
