#include "cli/troupe/location/backup_writer.h"

enum { HEX = 16 };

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

backup_writer_t backup_writer_find_last(restic_snapshots_t all) {
    backup_writer_t last = {0};
    for (size_t i = 0; i < all.len; i++)
        if (writer_of(&all.at[i]).number > last.number) last = writer_of(&all.at[i]);
    return last;
}

bool backup_writer_is_other(backup_writer_t last, const store_history_t *own) {
    return last.cluster_id == own->cluster_id && last.mark.era &&
           (last.mark.revision > own->mark.revision ||
            era_list_excludes(&own->eras, own->mark, last.mark));
}

const char *backup_writer_next_tag(arena_t *arena, backup_writer_t last,
                                   const store_history_t *own) {
    return arena_printf(arena, RESTIC_HISTORY_TAG "%llx.%llx.%llx.%llx",
                        (unsigned long long)last.number + 1, (unsigned long long)own->cluster_id,
                        (unsigned long long)own->mark.era, (unsigned long long)own->mark.revision);
}
