#include "actors/shared/catalog/catalog_report.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/api/print/table.h"
#include "runtime/base/vec.h"
#include "runtime/format/human_bytes.h"
#include "runtime/format/rfc3339.h"
#include <time.h>

enum { COLUMNS = 5, NOTES_MAX = 3, NOTE_BYTES_MAX = 100 };

// Returns why a restore cannot rely on the copy with this id, in a word or two, or NULL.
static const char *find_flaw(const Catalog__Repository *r, const char *id) {
    const Catalog__Copy *copy = catalog_copy(r, id);
    if (!copy) return "no copy";
    if (copy->state == CATALOG__COPY__STATE__EXPIRED) return "expired";
    if (*r->failure) return "unreadable";
    if (copy->state == CATALOG__COPY__STATE__LOST) return "lost";
    return *r->damage || *r->data_damage ? "may be damaged" : NULL;
}

// ---- the table ----------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    int64_t bytes;
    size_t volumes, notes_len;
    text_t notes;
    bool is_incomplete, is_unknown, lacks_size;
} backup_row_t;

typedef VEC(const char *) catalog_cells_t;

static bool is_in_part(const char *claim, const char *part) {
    return !part || streq(claim, part) || (has_prefix(claim, part) && claim[strlen(part)] == '/');
}

bool catalog_report_concerns(const Catalog__Repository *r, const char *part) {
    CATALOG_EACH(entry, r, entries)
        if (is_in_part(entry->claim, part)) return true;
    CATALOG_EACH(copy, r, copies)
        if (is_in_part(copy->label, part)) return true;
    return !part;
}

static void add_note(backup_row_t *row, const char *subject, const char *note) {
    if (row->notes_len++ < NOTES_MAX)
        text_addf(&row->notes, "%s%s: %.*s", row->notes.len ? "; " : "", subject, NOTE_BYTES_MAX,
                  note);
}

static void add_copy(backup_row_t *row, const Catalog__Repository *r, const Catalog__Entry *entry) {
    const Catalog__Copy *copy = catalog_copy(r, entry->copy);
    const char *flaw = entry->is_elsewhere ? NULL : find_flaw(r, entry->copy);
    row->is_incomplete |= flaw != NULL;
    row->is_unknown |= entry->is_elsewhere;
    if (flaw || *entry->note)
        add_note(row, entry->claim, *entry->note && (!flaw || !copy) ? entry->note : flaw);
    if (!copy || copy->state != CATALOG__COPY__STATE__PRESENT) return;
    row->lacks_size |= copy->bytes < 0;
    row->bytes += copy->bytes < 0 ? 0 : copy->bytes;
}

static void add_row(backup_row_t *row, const char *name, int64_t time_ms, catalog_cells_t *cells) {
    static const char *const days[] = {"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
    char time[TIME_TEXT_MAX];
    struct tm parts = {0};
    (void)gmtime_r(&(time_t){time_ms / 1000}, &parts);
    if (row->notes_len > NOTES_MAX)
        text_addf(&row->notes, "; and %zu more", row->notes_len - NOTES_MAX);
    const char *const own[COLUMNS] = {
        problem_escape(row->arena, name),
        arena_printf(row->arena, "%s %s", days[parts.tm_wday], rfc3339_of_ms(time_ms, time)),
        row->lacks_size ? "?" : human_bytes(row->arena, (uint64_t)row->bytes),
        row->is_incomplete ? "incomplete"
        : row->is_unknown  ? "unchecked"
                           : "good",
        problem_escape(row->arena, text_str(&row->notes))};
    for (size_t i = 0; i < COLUMNS; i++) vec_push(cells, own[i]);
}

static void add_backup(arena_t *arena, const Catalog__Catalog *c, const Catalog__Copy *backup,
                       const char *part, catalog_cells_t *cells) {
    const char *name = catalog_backup_name(arena, backup->label);
    backup_row_t row = {.arena = arena, .notes.arena = arena};
    add_copy(&row, catalog_cluster(c),
             &(Catalog__Entry){.claim = "the objects", .copy = backup->id, .note = ""});
    if (part) row.bytes = row.lacks_size = 0;
    CATALOG_EACH(r, c, repositories) {
        const Catalog__Entry *entry = catalog_entry(r, name);
        if (!entry || !is_in_part(entry->claim, part)) continue;
        row.volumes++;
        add_copy(&row, r, entry);
    }
    CATALOG_EACH(gap, backup, gaps) {
        if (!is_in_part(gap->owner, part)) continue;
        row.volumes++;
        row.is_incomplete = true;
        add_note(&row, gap->owner, gap->what);
    }
    if (!catalog_knows_volumes(backup)) {
        row.is_unknown = true;
        add_note(&row, "its volumes", "not recorded");
    } else if (part && strchr(part, '/') && !row.volumes) {
        return;
    }
    add_row(&row, name, backup->time_ms, cells);
}

static bool has_backup(const Catalog__Repository *r, const Catalog__Copy *copy) {
    CATALOG_EACH(entry, r, entries)
        if (streq(entry->copy, copy->id)) return true;
    return false;
}

// These have outlasted their backups. `--before` selects them.
static void add_single_copies(arena_t *arena, const Catalog__Repository *r, const char *claim,
                              catalog_cells_t *cells) {
    for (size_t i = r->n_copies; i-- > 0;) {
        const Catalog__Copy *copy = r->copies[i];
        backup_row_t row = {.arena = arena, .notes.arena = arena, .is_unknown = true};
        if (!streq(copy->label, claim) || copy->state == CATALOG__COPY__STATE__EXPIRED ||
            has_backup(r, copy))
            continue;
        add_copy(&row, r,
                 &(Catalog__Entry){.claim = r->name, .copy = copy->id, .note = "in no backup"});
        add_row(&row, "-", copy->time_ms, cells);
    }
}

size_t catalog_report_table(arena_t *arena, const Catalog__Catalog *c, const char *part,
                            text_t *out) {
    static const char *const heads[COLUMNS] = {"NAME", "TIME", "SIZE", "STATE", "MISSING"};
    const Catalog__Repository *cluster = catalog_cluster(c);
    catalog_cells_t cells = {0};
    for (size_t i = 0; i < COLUMNS; i++) vec_push(&cells, heads[i]);
    for (size_t i = cluster->n_copies; i-- > 0;)
        if (cluster->copies[i]->state != CATALOG__COPY__STATE__EXPIRED)
            add_backup(arena, c, cluster->copies[i], part, &cells);
    for (size_t i = 1; part && i < c->n_repositories; i++)
        add_single_copies(arena, c->repositories[i], part, &cells);
    const size_t rows = cells.len / COLUMNS;
    if (rows > 1) table_print_cells(cells.at, rows, COLUMNS, NULL, out);
    vec_done(&cells);
    return rows - 1;
}

// ---- problems -----------------------------------------------------------------------------------
const char *catalog_report_loss(arena_t *arena, const Catalog__Catalog *c,
                                const Catalog__Repository *r) {
    size_t lost = 0, all = 0;
    CATALOG_EACH(copy, r, copies) {
        lost += copy->state == CATALOG__COPY__STATE__LOST;
        all += copy->state != CATALOG__COPY__STATE__EXPIRED;
    }
    if (*r->failure) return NULL;
    if (r->is_missing) return *r->id && catalog_is_in_use(arena, c, r) ? "is missing" : NULL;
    if (*r->other_id) return "was replaced by another one";
    if (lost) return arena_printf(arena, "lacks %zu of its %zu copies", lost, all);
    return r == catalog_cluster(c) && c->lost_writes ? "has gone back in time" : NULL;
}

const char *catalog_report_name(arena_t *arena, const Catalog__Repository *r) {
    if (!r->n_entries) return r->name;
    return arena_printf(arena, "%s (%s)", r->name, r->entries[r->n_entries - 1]->claim);
}

void catalog_report_problems(const Catalog__Catalog *c, problems_t *out) {
    CATALOG_EACH(r, c, repositories) {
        if (!catalog_is_needed(r)) continue;
        const char *name = catalog_report_name(out->arena, r);
        const char *loss = catalog_report_loss(out->arena, c, r);
        const char *failure = *r->failure ? r->failure : *r->damage ? r->damage : r->data_damage;
        if (loss)
            PROBLEMS_REPORT(out, PROBLEM_COPIES_LOST, .name = name, .cause = loss);
        else if (*failure && *r->id && !r->is_missing)
            PROBLEMS_REPORT(out, PROBLEM_COPIES_UNREADABLE, .name = name, .cause = failure);
    }
}
