// A master and its clone do not share a backup repository.
#include "actors/steps/backup/backup_writer.h"
#include <criterion/criterion.h>

enum { STORE = 7, FIRST = 0xa1, OWN = 0xb1, CLONED = 0xc1, FORK = 50, TAGS_MAX = 8 };

typedef struct {
    arena_t arena;
    restic_snapshot_t at[TAGS_MAX];
    restic_snapshots_t all;
} writer_bench_t;

static store_history_t history(uint64_t cluster_id, uint64_t era, int64_t revision) {
    return (store_history_t){
        .cluster_id = cluster_id,
        .eras = {.ids = {FIRST, era}, .starts = {1, FORK}, .len = 2},
        .mark = {.era = era, .revision = revision, .is_own = true, .is_current = true}};
}

static void back_up(writer_bench_t *b, store_history_t own) {
    const char *tag = backup_writer_next_tag(&b->arena, b->all, &own);
    b->all.at = b->at;
    b->at[b->all.len++] = (restic_snapshot_t){.history = tag, .is_whole = true};
}

static bool is_refused(const writer_bench_t *b, store_history_t own) {
    return backup_writer_is_other(b->all, &own);
}

Test(backup_writer, the_history_of_the_last_backup_owns_the_repository)
{
    writer_bench_t b = {0};
    cr_expect(!is_refused(&b, history(STORE, OWN, 60)));
    back_up(&b, history(STORE, FIRST, 40));
    cr_expect(!is_refused(&b, history(STORE, CLONED, 60)), "both have that backup");
    back_up(&b, history(STORE, OWN, 900));
    cr_expect(!is_refused(&b, history(STORE, OWN, 900)));
    cr_expect(is_refused(&b, history(STORE, OWN, 899)), "it went back with its memory");
    cr_expect(is_refused(&b, history(STORE, CLONED, 60)));
    cr_expect(is_refused(&b, history(STORE, CLONED, 1000)));
    cr_expect(!is_refused(&b, history(STORE + 1, CLONED, 60)), "it was restored");
    back_up(&b, history(STORE, CLONED, 70)); // a person has accepted the loss
    cr_expect(!is_refused(&b, history(STORE, CLONED, 80)));
    cr_expect(is_refused(&b, history(STORE, OWN, 1000)));
    back_up(&b, history(STORE + 1, OWN, 5000));
    cr_expect(is_refused(&b, history(STORE, CLONED, 80)), "a restore has replaced it");
    arena_done(&b.arena);
}

Test(backup_writer, drafts_and_backups_of_earlier_releases_do_not_count)
{
    writer_bench_t b = {0};
    back_up(&b, history(STORE, OWN, 900));
    back_up(&b, history(STORE, CLONED, 70));
    b.at[1].is_whole = false;
    b.at[b.all.len++] = (restic_snapshot_t){.is_whole = true};
    b.at[b.all.len++] = (restic_snapshot_t){.is_whole = true, .history = "history="};
    cr_expect(!is_refused(&b, history(STORE, OWN, 900)));
    cr_expect(is_refused(&b, history(STORE, CLONED, 80)));
    arena_done(&b.arena);
}
