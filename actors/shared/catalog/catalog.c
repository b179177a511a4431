#include "actors/shared/catalog/catalog.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"

#define FILE_PREFIX "troupe-"

Catalog__Catalog *catalog_new(arena_t *arena) {
    Catalog__Catalog *c = msg_new(arena, &catalog__catalog__descriptor);
    (void)catalog_add_repository(arena, c, CATALOG_CLUSTER);
    return c;
}

bool catalog_is_name(const char *name) {
    if (streq(name, CATALOG_CLUSTER)) return true;
    if (!has_prefix(name, CATALOG_VOLUMES)) return false;
    name += strlen(CATALOG_VOLUMES);
    return *name && *name != '.' && !strchr(name, '/');
}

err_t catalog_parse(arena_t *arena, bytes_t packed, Catalog__Catalog **ret, why_t *why) {
    void *parsed;
    const err_t err = msg_unpack(arena, &catalog__catalog__descriptor, packed, &parsed, why);
    if (err) return why_wrap(why, ERR_CORRUPT, "the catalog is damaged");
    Catalog__Catalog *c = parsed;
    bool is_sound = c->number > 0 && c->n_repositories;
    for (size_t i = 0; is_sound && i < c->n_repositories; i++) {
        Catalog__Repository *r = c->repositories[i];
        is_sound =
            r->verification && catalog_is_name(r->name) && streq(r->name, CATALOG_CLUSTER) == !i;
        r->has_grown = false;
        r->n_drafts = 0;
    }
    if (!is_sound) return why_set(why, ERR_CORRUPT, "the catalog is damaged");
    *ret = c;
    return ERR_OK;
}

// ---- finding ------------------------------------------------------------------------------------
Catalog__Repository *catalog_repository(const Catalog__Catalog *c, const char *name) {
    return REPEATED_NAMED(c, repositories, name);
}

Catalog__Copy *catalog_copy(const Catalog__Repository *r, const char *id) {
    CATALOG_EACH(copy, r, copies)
        if (streq(copy->id, id)) return copy;
    return NULL;
}

Catalog__Entry *catalog_entry(const Catalog__Repository *r, const char *backup) {
    CATALOG_EACH(entry, r, entries)
        if (streq(entry->backup, backup)) return entry;
    return NULL;
}

// Returns the length of the name, which begins at *ret_name.
static size_t find_name(const char *path, const char **ret_name) {
    const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;
    if (has_prefix(name, FILE_PREFIX)) name += strlen(FILE_PREFIX);
    *ret_name = name;
    size_t len = strlen(name);
    if (has_suffix(name, ".backup.age")) return len - strlen(".backup.age");
    return has_suffix(name, ".backup") ? len - strlen(".backup") : len;
}

const char *catalog_backup_name(arena_t *arena, const char *path) {
    const char *name;
    const size_t len = find_name(path, &name);
    return arena_strndup(arena, name, len);
}

Catalog__Copy *catalog_backup(const Catalog__Catalog *c, const char *name) {
    Catalog__Copy *found = NULL;
    CATALOG_EACH(backup, catalog_cluster(c), copies) {
        const char *own;
        const size_t len = find_name(backup->label, &own);
        if (backup->state == CATALOG__COPY__STATE__EXPIRED || strlen(name) != len ||
            strncmp(own, name, len) != 0)
            continue;
        if (!found || backup->state == CATALOG__COPY__STATE__PRESENT) found = backup;
    }
    return found;
}

bool catalog_encrypts(const Catalog__Catalog *c) {
    const Catalog__Repository *cluster = catalog_cluster(c);
    return cluster->n_copies && has_suffix(cluster->copies[cluster->n_copies - 1]->label, ".age");
}

int64_t catalog_backup_end_ms(const Catalog__Catalog *c, const Catalog__Copy *backup) {
    int64_t end_ms = INT64_MAX;
    CATALOG_EACH(other, catalog_cluster(c), copies)
        if (other->time_ms > backup->time_ms && other->time_ms < end_ms) end_ms = other->time_ms;
    return end_ms;
}

bool catalog_is_in_use(arena_t *arena, const Catalog__Catalog *c, const Catalog__Repository *r) {
    const Catalog__Repository *cluster = catalog_cluster(c);
    for (size_t i = cluster->n_copies; r != cluster && i-- > 0;) {
        const Catalog__Copy *backup = cluster->copies[i];
        if (catalog_knows_volumes(backup))
            return catalog_entry(r, catalog_backup_name(arena, backup->label));
    }
    return true;
}

bool catalog_is_needed(const Catalog__Repository *r) {
    CATALOG_EACH(copy, r, copies)
        if (copy->state != CATALOG__COPY__STATE__PRESENT) return true;
    return r->n_entries || streq(r->name, CATALOG_CLUSTER);
}

const char *catalog_find_sound_copy(const Catalog__Repository *r) {
    const Catalog__Copy *last = r->n_copies ? r->copies[r->n_copies - 1] : NULL;
    if (!last || last->state != CATALOG__COPY__STATE__PRESENT || *r->damage || *r->data_damage)
        return NULL;
    CATALOG_EACH(entry, r, entries)
        if (streq(entry->copy, last->id)) return last->id;
    return NULL;
}

static bool is_sound(arena_t *arena, const Catalog__Catalog *c, const Catalog__Repository *r) {
    if (!*r->id || !catalog_is_needed(r)) return true;
    if (r->is_missing) return !catalog_is_in_use(arena, c, r);
    CATALOG_EACH(copy, r, copies)
        if (copy->state == CATALOG__COPY__STATE__LOST) return false;
    return !*r->other_id && !*r->failure && !*r->damage && !*r->data_damage;
}

bool catalog_may_delete(arena_t *arena, const Catalog__Catalog *c) {
    CATALOG_EACH(r, c, repositories)
        if (!is_sound(arena, c, r)) return false;
    return !c->lost_writes;
}

// ---- changing -----------------------------------------------------------------------------------
Catalog__Repository *catalog_add_repository(arena_t *arena, Catalog__Catalog *c, const char *name) {
    Catalog__Repository *r = catalog_repository(c, name);
    if (r) return r;
    r = msg_new(arena, &catalog__repository__descriptor);
    r->name = name;
    r->verification = msg_new(arena, &catalog__verification__descriptor);
    REPEATED_ADD(arena, c, repositories, r);
    return r;
}

Catalog__Entry *catalog_add_entry(arena_t *arena, Catalog__Repository *r, const char *backup) {
    Catalog__Entry *entry = catalog_entry(r, backup);
    if (entry) return entry;
    entry = msg_new(arena, &catalog__entry__descriptor);
    entry->backup = backup;
    REPEATED_ADD(arena, r, entries, entry);
    return entry;
}

static bool is_listed(const catalog_listing_t *listing, const Catalog__Copy *copy) {
    for (size_t i = 0; i < listing->len; i++)
        if (streq(listing->at[i]->id, copy->id)) return true;
    return false;
}

bool catalog_needs_id(const Catalog__Repository *r, const catalog_listing_t *listing) {
    CATALOG_EACH(copy, r, copies)
        if (copy->state == CATALOG__COPY__STATE__PRESENT && *r->id && is_listed(listing, copy))
            return *r->other_id;
    return true;
}

// The entries of a copy that is removed keep the reason.
static void remove_copies(Catalog__Repository *r, bool (*goes)(const Catalog__Copy *, const void *),
                          const void *arg, const char *note) {
    size_t len = 0;
    CATALOG_EACH(copy, r, copies) {
        if (!goes(copy, arg)) {
            r->copies[len++] = copy;
            continue;
        }
        CATALOG_EACH(entry, r, entries) {
            if (!streq(entry->copy, copy->id)) continue;
            entry->copy = "";
            entry->note = note;
        }
    }
    r->n_copies = len;
}

static bool was_deleted(const Catalog__Copy *copy, const void *listing) {
    return copy->state == CATALOG__COPY__STATE__EXPIRED && !is_listed(listing, copy);
}

static bool is_lost(const Catalog__Copy *copy, const void *unused) {
    return copy->state == CATALOG__COPY__STATE__LOST;
}

// An earlier release deletes the oldest copy of its host when it adds one. So does a node in its
// own folder.
static void excuse_oldest(Catalog__Repository *r, const char *host) {
    CATALOG_EACH(copy, r, copies) {
        if (copy->state == CATALOG__COPY__STATE__EXPIRED || !streq(copy->host, host)) continue;
        if (copy->state == CATALOG__COPY__STATE__LOST) copy->state = CATALOG__COPY__STATE__EXPIRED;
        return;
    }
}

// A copy belongs to the last backup before it, unless the cluster has recorded that backup.
static void match_by_time(arena_t *arena, const Catalog__Catalog *c, Catalog__Repository *r,
                          const Catalog__Copy *copy) {
    const Catalog__Copy *before = NULL;
    CATALOG_EACH(backup, catalog_cluster(c), copies)
        if (backup->time_ms <= copy->time_ms && (!before || backup->time_ms >= before->time_ms))
            before = backup;
    if (!before || before->source == CATALOG__COPY__SOURCE__CLUSTER) return;
    Catalog__Entry *entry = catalog_add_entry(arena, r, catalog_backup_name(arena, before->label));
    if (*entry->copy) return; // a later copy may be of a backup whose file is gone
    entry->copy = copy->id;
    entry->note = "";
    if (!*entry->claim) entry->claim = copy->label;
}

// Only the time can place a copy of another writer. It may also be an old one, in a repository that
// has gone back in time. `r` has room for it. Returns true if it is the newest one now.
static bool insert_copy(Catalog__Repository *r, Catalog__Copy *copy, bool is_own) {
    size_t at = r->n_copies++;
    for (; !is_own && at && r->copies[at - 1]->time_ms > copy->time_ms; at--)
        r->copies[at] = r->copies[at - 1];
    r->copies[at] = copy;
    return at + 1 == r->n_copies;
}

static void adopt(arena_t *arena, const Catalog__Catalog *c, Catalog__Repository *r,
                  Catalog__Copy *copy, const catalog_listing_t *listing) {
    const bool is_own = copy == listing->own;
    if (catalog_copy(r, copy->id)) return;
    r->has_grown = true;
    if (insert_copy(r, copy, is_own) && (!copy->is_numbered || r->is_elsewhere) && !*r->other_id &&
        !listing->unread)
        excuse_oldest(r, copy->host);
    if (!is_own && r != catalog_cluster(c)) match_by_time(arena, c, r, copy);
}

void catalog_observe(arena_t *arena, Catalog__Catalog *c, Catalog__Repository *r,
                     const catalog_listing_t *listing) {
    r->is_missing = listing->is_missing;
    r->failure = listing->is_missing ? "" : or_empty(listing->failure);
    if (*r->failure) return;
    r->failure = or_empty(listing->unread);
    if (!*r->id) r->id = listing->id;
    r->other_id = streq(r->id, listing->id) ? "" : listing->id;
    CATALOG_EACH(copy, r, copies) {
        if (copy->state == CATALOG__COPY__STATE__EXPIRED) continue;
        const bool is_present = is_listed(listing, copy);
        r->has_grown |= is_present && copy->state == CATALOG__COPY__STATE__LOST;
        copy->state = is_present ? CATALOG__COPY__STATE__PRESENT : CATALOG__COPY__STATE__LOST;
    }
    Catalog__Copy **more = ARENA_ARRAY(arena, Catalog__Copy *, r->n_copies + listing->len + 1);
    for (size_t i = 0; i < r->n_copies; i++) more[i] = r->copies[i];
    r->copies = more;
    for (size_t i = 0; i < listing->len; i++)
        if (listing->at[i] != listing->own) adopt(arena, c, r, listing->at[i], listing);
    for (size_t i = 0; i < listing->len; i++)
        if (listing->at[i] == listing->own) adopt(arena, c, r, listing->at[i], listing);
    if (!listing->unread) remove_copies(r, was_deleted, listing, CATALOG_EXPIRED);
}

void catalog_remove_entries(Catalog__Catalog *c, bool have_expired) {
    CATALOG_EACH(r, c, repositories) {
        size_t len = 0;
        CATALOG_EACH(entry, r, entries) {
            Catalog__Copy *copy = catalog_copy(r, entry->copy);
            if (catalog_backup(c, entry->backup))
                r->entries[len++] = entry;
            else if (copy)
                copy->had_backup |= have_expired;
        }
        r->n_entries = len;
    }
}

void catalog_accept_loss(Catalog__Catalog *c, Catalog__Repository *r) {
    if (*r->failure) return;
    remove_copies(r, is_lost, NULL, "lost");
    if (r == catalog_cluster(c)) {
        c->lost_writes = 0;
        catalog_remove_entries(c, false);
    }
    if (!r->is_missing && !*r->other_id) return;
    r->id = r->other_id;
    r->other_id = r->damage = r->data_damage = "";
    *r->verification = (Catalog__Verification)CATALOG__VERIFICATION__INIT;
}

bool catalog_is_accepted(const char *const *accepted, size_t len, const char *repository) {
    return str_list_has(accepted, len, repository) || str_list_has(accepted, len, CATALOG_ALL);
}
