// actor - Actor: one actor of the cluster itself.
#include "runtime/api/kinds/kind.h"
#include "troupe/actors.pb-c.h"

// ---- columns ------------------------------------------------------------------------------------
CELL(actor_role, Actors__Actor) { return o->spec ? o->spec->role : NULL; }
CELL(actor_state, Actors__Actor) { return or_unknown(o->status ? o->status->state : NULL); }
CELL(actor_host, Actors__Actor) { return or_none(o->status ? o->status->host : NULL); }
CELL(actor_process, Actors__Actor) { return or_none(o->spec ? o->spec->process : NULL); }
CELL(actor_dispatcher, Actors__Actor) { return or_none(o->spec ? o->spec->dispatcher : NULL); }
CELL(actor_messages, Actors__Actor) { return cell_number(a, o->status ? o->status->messages : 0); }

CELL(actor_restarts, Actors__Actor) {
    if (!o->status) return "0";
    int64_t last = time_wall_ms(o->status->lastrestarttime);
    if (!o->status->restarts || !last) return cell_number(a, o->status->restarts);
    return arena_printf(a, "%d (%s ago)", o->status->restarts, cell_since(a, last, now_ms));
}

CELL(actor_mailbox, Actors__Actor) {
    if (!o->status) return "0";
    return arena_printf(a, "%d/%d", o->status->mailbox, o->status->mailboxmax);
}

CELL(actor_age, Actors__Actor) {
    int64_t started = o->status ? time_wall_ms(o->status->starttime) : 0;
    return started ? cell_since(a, started, now_ms) : cell_age(a, &o->base, now_ms);
}

CELL(actor_epoch, Actors__Actor) {
    return o->status && o->status->epoch ? cell_number(a, o->status->epoch) : "";
}
CELL(actor_reason, Actors__Actor) { return o->status ? o->status->reason : NULL; }
CELL(actor_rate, Actors__Actor) {
    int64_t per_minute = o->status ? o->status->messagesperminute : 0;
    return arena_printf(a, per_minute % 60 && per_minute < 600 ? "%.1f/s" : "%.0f/s",
                        (double)per_minute / 60);
}

static const column_t actor_columns[] = {
    COLUMN_NAME,
    {"Role", "What the actor does.", 0, actor_role},
    {"State", "Whether it runs.", 0, actor_state},
    {"Process", "The process it runs in.", 0, actor_process},
    {"Host", "The machine it runs on.", 0, actor_host},
    {"Epoch", "The leader's, of roles that have one.", 0, actor_epoch},
    {"Mailbox", "Messages waiting, of how many that fit.", 0, actor_mailbox},
    {"Rate", "Messages handled in a second, as of the last seconds.", 0, actor_rate},
    {"Restarts", "How often its supervisor started it again.", 0, actor_restarts},
    {"Last Reason", "Why it ended the last time.", 0, actor_reason},
    {"Age", "Time since it was started.", 0, actor_age},
    {"Dispatcher", "The thread it runs on.", 1, actor_dispatcher},
    {"Messages", "Messages handled since it was started.", 1, actor_messages},
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t actor_kind = {
    .group = "actors.troupe.io",
    .version = "v1",
    .name = "Actor",
    .plural = "actors",
    .singular = "actor",
    .verbs = "delete get list", // asked of the processes: there is no watch
    .strategy = WITH_STATUS | STRATEGY_NOT_STORED,
    .type = &actors__actor__descriptor,
    .list_type = &actors__actor_list__descriptor,
    .storage_prefix = "actors",
    .subresources = with_status,
    .defaults = meta_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = keep_status,
    .prepare_status = keep_spec,
    .columns = actor_columns,
};
