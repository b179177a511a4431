#include "actors/steps/backup/backup_writer.h"

enum { HEX = 16 };

typedef struct {
    uint64_t number, cluster_id; // 0: the backup has no such tag
    era_mark_t mark;
} backup_writer_t;

static uint64_t next_number(const char **at) {
    char *end;
    const uint64_t number = strtoull(*at, &end, HEX);
    *at = end + (*end == '.');
    return number;
}

static backup_writer_t writer_of(const restic_snapshot_t *s) {
    const char *at = s->is_whole && s->history ? s->history + strlen(RESTIC_HISTORY_TAG) : "";
    backup_writer_t writer = {.number = next_number(&at)};
    writer.cluster_id = next_number(&at);
    writer.mark.era = next_number(&at);
    writer.mark.revision = (int64_t)next_number(&at);
    return writer;
}

static backup_writer_t find_last(restic_snapshots_t all) {
    backup_writer_t last = {0};
    for (size_t i = 0; i < all.len; i++)
        if (writer_of(&all.at[i]).number > last.number) last = writer_of(&all.at[i]);
    return last;
}

static bool has_written(restic_snapshots_t all, uint64_t cluster_id) {
    for (size_t i = 0; i < all.len; i++)
        if (writer_of(&all.at[i]).cluster_id == cluster_id) return true;
    return false;
}

bool backup_writer_is_other(restic_snapshots_t all, const store_history_t *own) {
    const backup_writer_t last = find_last(all);
    if (last.cluster_id != own->cluster_id) return has_written(all, own->cluster_id);
    return last.mark.era && (last.mark.revision > own->mark.revision ||
                             era_list_excludes(&own->eras, own->mark, last.mark));
}

const char *backup_writer_next_tag(arena_t *arena, restic_snapshots_t all,
                                   const store_history_t *own) {
    return arena_printf(arena, RESTIC_HISTORY_TAG "%llx.%llx.%llx.%llx",
                        (unsigned long long)find_last(all).number + 1,
                        (unsigned long long)own->cluster_id, (unsigned long long)own->mark.era,
                        (unsigned long long)own->mark.revision);
}

err_t backup_writer_refuse(const char *repository, why_t *why) {
    return why_set(why, ERR_CONFLICT,
                   "the last backup in %s has changes that this cluster lacks: a master was "
                   "cloned, set back, or restored elsewhere. Stop the master that you do not keep. "
                   "If this one stays, type " RESTIC_ACCEPT_LOSS,
                   repository);
}
