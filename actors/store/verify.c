// verify - reads the whole database in the background, so that damage is found while other members
// still have the data. RocksDB verifies the checksum of each block that it reads.
//
// A member with such damage stops only when the sound others are a majority without it. Until then
// it serves what it can, so that a backup can be made.
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/store_alarms.h"
#include "actors/store/disk_actor.h"
#include "actors/store/repair_actor.h"
#include "actors/store/store_inner.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/canary.h"
#include "runtime/base/log.h"
#include "store/damage.h"
#include "store/offline.h"
#include "store/rocks.h"

enum { ASK_MS = 1000 };

void store_begin_verifying(actor_t *me) {
    store_t *s = actor_state(me);
    s->had_log = !s->args->kv && offline_has_log(s->args->data_dir);
    if (!s->args->kv && !CANARY(STORE_SKIPS_VERIFYING))
        actor_timer(me, TIMER_VERIFY, DISK_VERIFY_FIRST_MS);
}

void store_ask_who_serves(actor_t *me) {
    actor_timer(me, TIMER_DAMAGE, ASK_MS);
    actor_ask(me, "store", msg_new(actor_arena(me), &store__member_list__descriptor), ASK_MS,
              TAG_DAMAGE);
}

void store_on_who_serves(actor_t *me, const Store__MemberReply *leader) {
    store_t *s = actor_state(me);
    const repair_view_t view = {.member = s->args->member, .leader = leader};
    if (repair_judge(&view) == REPAIR_NO_MAJORITY) return;
    for (member_t *m = s->members.at; m < s->members.at + s->members.len; m++) {
        m->is_sound = false;
        actor_ask(me, m->address, msg_new(actor_arena(me), &store__status_request__descriptor),
                  ASK_MS, TAG_SOUND);
    }
}

// Masters that start together verify together. Each records its damage before it asks the others,
// so two damaged members cannot both count the other one as sound.
void store_on_peer_status(actor_t *me, const Store__StatusReply *reply) {
    store_t *s = actor_state(me);
    member_t *peer = store_member(s, store_member_id(reply->member));
    if (!peer || !s->raft || s->stopping) return;
    peer->is_sound = !store_alarms_report_damage(reply);
    const raft_config_t *config = raft_config(s->raft);
    size_t sound = 0;
    for (size_t i = 0; i < config->len; i++) {
        const member_t *m = store_member(s, config->members[i].id);
        sound += m && m->is_sound && config->members[i].role != RAFT_MEMBER_LEARNER;
    }
    if (2 * sound > raft_config_voters(config)) store_die(me, ERR_CORRUPT, s->damage);
}

// The member does not stop for this: the file may come back, and all that is open is still sound.
void store_find_deleted_file(actor_t *me, problems_t *out) {
    const store_t *s = actor_state(me);
    if (s->args->kv || s->phase != STORE_RUNNING || s->stopping) return;
    const char *deleted = s->had_log && !offline_has_log(s->args->data_dir)
                              ? arena_printf(out->arena, "the log in %s", s->args->data_dir)
                              : rocks_find_deleted(s->kv, out->arena);
    if (!deleted) return;
    PROBLEMS_REPORT(out, PROBLEM_STORE_DAMAGED, .name = s->args->member,
                    .cause = arena_printf(out->arena, "%s is missing", deleted),
                    .next_step =
                        "It serves until it stops, so type there now: `sudo troupe backup`. "
                        "Then put back what was moved. If it is lost, and the other members "
                        "are a sound majority: `sudo troupe down; sudo troupe store rebuild; "
                        "sudo troupe up -d`. Otherwise restore that backup.");
}

void store_note_damage(actor_t *me, const char *why) {
    store_t *s = actor_state(me);
    if (s->damage) return;
    s->damage = str_dup(why);
    actor_gauge(me, "store_damaged", 1);
    problems_t damage = {.arena = actor_arena(me)};
    PROBLEMS_REPORT(&damage, PROBLEM_STORE_DAMAGED, .name = s->args->member, .cause = why);
    log_error(actor_address(me), "%s", problem_text(damage.arena, damage.at));
    store_ask_who_serves(me);
}

void store_on_disk_damaged(actor_t *me, const message_t *msg, const void *body) {
    store_note_damage(me, or_empty(((const Raftpb__DiskDamaged *)body)->why));
}

// Each step has a view of its own, since a snapshot may replace the database between two steps.
void store_verify_step(actor_t *me) {
    store_t *s = actor_state(me);
    if (!s->verified) {
        s->had_log |= offline_has_log(s->args->data_dir);
        rocks_uncache(s->kv);
        damage_uncache(s->args->data_dir, "db");
    }
    kv_view_t *view = NULL;
    kv_op_t *pairs = NULL;
    size_t len = 0;
    why_t why;
    err_t err = kv_view_open(s->kv, &view, &why);
    if (!err)
        err = kv_view_read(view, s->verified ? blob_bytes(s->verified) : (bytes_t){0},
                           DISK_VERIFY_STEP_BYTES, actor_arena(me), &pairs, &len, &why);
    if (view) kv_view_close(&view);
    blob_unref(&s->verified);
    if (err == ERR_CORRUPT) store_note_damage(me, why.text);
    if (err && err != ERR_CORRUPT)
        log_error(actor_address(me), "cannot verify the database: %s", why.text);
    if (err) len = 0;
    if (len) s->verified = blob_from(pairs[len - 1].key.at, pairs[len - 1].key.len);
    if (!len && !err) actor_count(me, "store_verifications_total", 1);
    actor_timer(me, TIMER_VERIFY, len ? DISK_VERIFY_STEP_MS : DISK_VERIFY_PERIOD_MS);
}
