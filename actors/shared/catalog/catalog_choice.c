#include "actors/shared/catalog/catalog_choice.h"
#include "runtime/base/text.h"
#include "runtime/format/rfc3339.h"

#define SEE_LIST "Choose one of `sudo troupe backup --list%s%s`, and add --backup NAME"

static err_t find_named(const Catalog__Catalog *c, const char *name, const Catalog__Copy **ret,
                        why_t *why) {
    *ret = catalog_backup(c, name);
    return *ret ? ERR_OK
                : why_set(why, ERR_NOT_FOUND, "no backup has the name \"%s\". " SEE_LIST, name, "",
                          "");
}

err_t catalog_choice_backups(arena_t *arena, const Catalog__Catalog *c, catalog_choice_t choice,
                             const Catalog__Copy ***ret, why_t *why) {
    const Catalog__Repository *cluster = catalog_cluster(c);
    const Catalog__Copy **found = *ret =
        ARENA_ARRAY(arena, const Catalog__Copy *, cluster->n_copies + 2);
    char oldest[TIME_TEXT_MAX] = "";
    size_t len = 0;
    const err_t err = *choice.backup ? find_named(c, choice.backup, found, why) : ERR_OK;
    if (err) return err;
    for (size_t i = cluster->n_copies; !*choice.backup && i-- > 0;) {
        const Catalog__Copy *backup = cluster->copies[i];
        const bool is_present = backup->state == CATALOG__COPY__STATE__PRESENT;
        if (is_present) (void)rfc3339_of_ms(backup->time_ms, oldest);
        if (backup->time_ms <= choice.before_ms &&
            (is_present || (!len && backup->state == CATALOG__COPY__STATE__LOST)))
            found[len++] = backup;
    }
    if (!*found)
        return why_set(why, ERR_NOT_FOUND, "there is no such backup%s%s",
                       *oldest ? "; the oldest was sent at " : "", oldest);
    if ((*found)->state == CATALOG__COPY__STATE__PRESENT) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND, "the backup %s is lost or cannot be read. " SEE_LIST,
                   catalog_backup_name(arena, (*found)->label), "", "");
}

static bool is_of_claim(const Catalog__Copy *copy, const char *claim) {
    return !*claim || !strchr(copy->label, '/') || streq(copy->label, claim);
}

static err_t choose_by_name(const Catalog__Catalog *c, const Catalog__Repository *r,
                            const char *claim, const char *name, const Catalog__Copy **ret,
                            why_t *why) {
    const Catalog__Copy *backup;
    const err_t err = find_named(c, name, &backup, why);
    if (err) return err;
    const Catalog__Entry *entry = catalog_entry(r, name);
    const Catalog__Copy *copy = entry ? catalog_copy(r, entry->copy) : NULL;
    if (copy && copy->state != CATALOG__COPY__STATE__EXPIRED && is_of_claim(copy, claim)) {
        *ret = copy;
        return ERR_OK;
    }
    if (entry && entry->is_elsewhere) return ERR_OK;
    if (r->is_missing && !*r->id && backup->source != CATALOG__COPY__SOURCE__CLUSTER) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND, "the backup %s has no copy of it. " SEE_LIST, name,
                   *claim ? " " : "", claim);
}

err_t catalog_choice_check_plan(const Catalog__Catalog *c, const Catalog__Repository *r,
                                const char *planned, why_t *why) {
    const Catalog__Entry *entry = catalog_entry(r, planned);
    const Catalog__Copy *copy = entry ? catalog_copy(r, entry->copy) : NULL;
    const bool has_expired = copy ? copy->state == CATALOG__COPY__STATE__EXPIRED
                                  : entry && streq(entry->note, CATALOG_EXPIRED);
    if (!*planned || (catalog_backup(c, planned) && !has_expired)) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND, "its copy in the backup %s has expired. " SEE_LIST, planned,
                   "", "");
}

err_t catalog_choice_copy(arena_t *arena, const Catalog__Catalog *c, const Catalog__Repository *r,
                          const char *claim, catalog_choice_t choice, const Catalog__Copy **ret,
                          why_t *why) {
    char time[TIME_TEXT_MAX];
    *ret = NULL;
    const err_t err =
        *choice.backup ? choose_by_name(c, r, claim, choice.backup, ret, why) : ERR_OK;
    for (size_t i = r->n_copies; !*choice.backup && !r->is_elsewhere && !*ret && i-- > 0;) {
        const Catalog__Copy *copy = r->copies[i];
        if (copy->state != CATALOG__COPY__STATE__EXPIRED && copy->time_ms <= choice.before_ms &&
            is_of_claim(copy, claim))
            *ret = copy;
    }
    if (!*ret || (*ret)->state == CATALOG__COPY__STATE__PRESENT) return err;
    return why_set(why, ERR_NOT_FOUND, "its copy of %s is lost or cannot be read. " SEE_LIST,
                   rfc3339_of_ms((*ret)->time_ms, time), *claim ? " " : "", claim);
}
