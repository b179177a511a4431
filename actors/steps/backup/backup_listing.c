#include "actors/steps/backup/backup_listing.h"
#include "actors/shared/catalog/catalog_report.h"
#include "actors/steps/backup/backup_writer.h"
#include "actors/steps/backup/location_catalog.h"
#include "runtime/api/message/repeated.h"

static err_t survey(location_catalog_t *c, why_t *why) {
    location_catalog_try_summary(c);
    return location_catalog_survey_all(c, why);
}

err_t backup_listing_print(const location_t *l, const char *part, why_t *why) {
    location_catalog_t c = {.location = l, .measures = true, .part = part};
    problems_t problems = {.arena = l->arena};
    text_t out = {.arena = l->arena};
    const err_t err = survey(&c, why);
    if (err && !(catalog_cluster(c.at)->is_missing && c.at->number)) return err;
    if (!catalog_report_table(l->arena, c.at, part, &out))
        text_addf(&out, "%s has no backup%s%s.\n", l->name, part ? " of " : "", or_empty(part));
    catalog_report_problems(c.at, &problems);
    if (problems.len) text_add(&out, "\n");
    problems_print(&problems, &out);
    (void)fputs(text_str(&out), stdout);
    return err;
}

// A volume may have had copies that no catalog has recorded.
static const char *loss_of(arena_t *arena, const Catalog__Catalog *c,
                           const Catalog__Repository *r) {
    if (r->is_missing && !r->is_elsewhere && catalog_is_in_use(arena, c, r)) return "is missing";
    return catalog_is_needed(r) ? catalog_report_loss(arena, c, r) : NULL;
}

err_t backup_listing_confirm_loss(const location_t *l, const store_ops_t *ops,
                                  Operations__BackupSpec *spec, why_t *why) {
    location_catalog_t c = {.location = l};
    text_t text = {.arena = l->arena};
    const err_t err = survey(&c, why);
    const bool lacks_cluster = catalog_cluster(c.at)->is_missing;
    if (err && !lacks_cluster) return err;
    CATALOG_EACH(r, c.at, repositories) {
        const char *loss = loss_of(l->arena, c.at, r), *name = catalog_report_name(l->arena, r);
        if (!loss) continue;
        text_addf(&text, "%s %s.\n", problem_escape(l->arena, name), loss);
        REPEATED_ADD(l->arena, spec, acceptedlosses, r->name);
    }
    if (lacks_cluster) {
        text_add(&text, "That includes whatever else is missing there.\n");
        REPEATED_ADD(l->arena, spec, acceptedlosses, CATALOG_ALL);
    }
    store_history_t own;
    if (store_history_read(l->arena, l->vars, &own, why)) return ERR_UNAVAILABLE;
    const bool has_copies_lost = spec->n_acceptedlosses;
    if (backup_writer_is_other(c.files, &own)) {
        text_add(&text, "The last backup has changes that this cluster lacks. It stays until it "
                        "expires, and its master can send no more.\n");
        if (!catalog_is_accepted(spec->acceptedlosses, spec->n_acceptedlosses, CATALOG_CLUSTER))
            REPEATED_ADD(l->arena, spec, acceptedlosses, CATALOG_CLUSTER);
    }
    if (!spec->n_acceptedlosses)
        return why_set(why, ERR_NOT_FOUND,
                       "nothing is missing in %s. `sudo troupe backup --list` names what cannot be "
                       "read",
                       l->name);
    text_add(&text, has_copies_lost
                        ? "The lost copies are given up for good, and a new backup is made."
                        : "A new backup is made.");
    return store_confirm(ops, text_str(&text), why);
}
