// link_eras - exchanges marks with the peers of a link, and refuses those of another history
// (runtime/eras/eras.h).
#include "runtime/link/link_inner.h"

enum { MARK_EVERY_MS = 5000 }; // while only the revision changes

static eras_t *eras_of(const link_t *l) { return link_cluster_eras(actor_cluster(l->me)); }

static era_mark_t mark_of(const Actor__Hello *hello) {
    const Actor__EraMark *m = hello->mark;
    if (!m) return (era_mark_t){0};
    return (era_mark_t){.era = m->era,
                        .revision = m->revision,
                        .is_own = m->is_own,
                        .is_current = m->is_current,
                        .is_alone = m->is_alone};
}

Actor__EraMark *link_own_mark(const link_t *l) {
    const era_mark_t own = eras_mark(eras_of(l));
    const Actor__EraMark mark = {.base.descriptor = &actor__era_mark__descriptor,
                                 .era = own.era,
                                 .revision = own.revision,
                                 .is_own = own.is_own,
                                 .is_current = own.is_current,
                                 .is_alone = own.is_alone};
    return own.revision ? arena_dup(actor_arena(l->me), &mark, sizeof mark) : NULL;
}

// A worker's key must not make other machines refuse their masters.
static bool is_member(const conn_t *c) {
    const link_process_t *of = &c->link->args->of;
    const char *name = c->principal->text;
    return of->may_speak_as(of->may_speak_as_arg, name,
                            arena_printf(actor_arena(c->link->me), "store/%s", name));
}

static void refuse_history(conn_t *c, const char *process) {
    const link_t *l = c->link;
    link_cluster_note_foreign(actor_cluster(l->me), process, LINK_FOREIGN_HISTORY,
                              actor_now_ms(l->me));
    conn_refuse_as(c, ERR_CONFLICT, process,
                   arena_printf(actor_arena(l->me),
                                "%s and %s have different histories, so the disk of a master was "
                                "set back or cloned; see `troupe status` on the masters",
                                process, l->args->of.process));
}

bool link_excludes(const conn_t *c, const Actor__Hello *hello) {
    return eras_excludes(eras_of(c->link), mark_of(hello));
}

bool link_check_mark(conn_t *c, const Actor__Hello *hello, bool is_excluded) {
    const era_mark_t mark = mark_of(hello);
    const bool is_refused = hello->refuses_mark && is_member(c);
    const bool awaits =
        eras_awaits(eras_of(c->link), hello->process, mark, is_refused, actor_now_ms(c->link->me));
    if (is_excluded || is_refused)
        refuse_history(c, hello->process);
    else if (awaits)
        conn_refuse_as(c, ERR_UNAVAILABLE, hello->process,
                       "its store is behind what this worker has seen");
    return !is_excluded && !is_refused && !awaits;
}

// A deposed leader may receive one mark of the next era before it steps down.
void link_note_mark(conn_t *c, const Actor__Hello *hello) {
    eras_t *eras = eras_of(c->link);
    if (!hello->mark) return;
    const era_mark_t former = c->peer->mark, mark = mark_of(hello);
    c->peer->mark = mark;
    if (mark.is_own && is_member(c)) eras_learn(eras, mark);
    if (eras_excludes(eras, former) && eras_excludes(eras, mark))
        refuse_history(c, arena_strdup(actor_arena(c->link->me), c->peer->process));
}

void link_drop_histories(link_t *l) {
    eras_t *eras = eras_of(l);
    const uint64_t version = eras_version(eras);
    if (version == l->eras_version) return;
    l->eras_version = version;
    l->marked_ms = 0;
    VEC(conn_t *) excluded = {0};
    size_t at = 0;
    void *value;
    while (map_next(&l->peers, &at, NULL, &value)) {
        const peer_t *p = value;
        if (p->lanes[LANE_CONTROL] && eras_excludes(eras, p->mark))
            vec_push(&excluded, p->lanes[LANE_CONTROL]);
    }
    for (size_t i = 0; i < excluded.len; i++)
        refuse_history(excluded.at[i],
                       arena_strdup(actor_arena(l->me), excluded.at[i]->peer->process));
    vec_done(&excluded);
}

// No timer is needed: nodes and members send more often than this.
bool link_take_new_mark(link_t *l) {
    const int64_t now_ms = actor_now_ms(l->me);
    const bool is_local = l->args->listen.is_for_parts || l->args->connect.is_hub;
    if (is_local || !eras_role(eras_of(l)) || !map_len(&l->peers) ||
        (l->marked_ms && now_ms - l->marked_ms < MARK_EVERY_MS))
        return false;
    const int64_t revision = eras_mark(eras_of(l)).revision;
    if (revision == l->marked_revision) return false;
    l->marked_ms = now_ms;
    l->marked_revision = revision;
    return true;
}
