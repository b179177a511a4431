// moves - actors that leave a process for another: a part of system_actor.
//
//     asked ─► [far: may it come? asked of system/THERE] ─► Done to the asker ─► retired by its
//     steward, mailbox drained ─► the parent is told: place ADDRESS THERE ─► [far: system/THERE is
//     told to take it; refused: it is placed here again]
//
// Between processes of one parent the parent sees to the rest. One of another parent (another
// machine) is asked with MoveActor without `from`, twice: `check`, then for good. Which process is
// far, and who may come or go, the hooks of process_options_t say.
//
// Whatever dies between these steps, or whatever is lost, the home of an actor looks after it: one
// that it remembers as away and that nobody runs is given again to where it is remembered, until it
// is there or refused (then it comes home); one that was moved on from there is remembered where it
// is. Where a guest turns out to run at home as well (its machine was cut off when it was called
// home), the guest goes: the link that hears of it orders that. A step that is done twice is done
// once: the memory says the same, and who runs it runs on.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/process/process.h"
#include "runtime/base/map.h"

enum { MOVES_MAX = 64 }; // under way at once
typedef struct {
    imap_t all; // tag -> departure_t
    uint64_t last_tag;
} moves_t;
// Tags of its asks.
#define MOVES_TAG(tag) ((tag) >> 63)

enum { MOVES_MISSED_MS = 2000 }; // an actor of a process that is started again is back sooner

void moves_start(actor_t *me, const process_options_t *options);
void moves_done(moves_t *m);
// Rows Down, Up: of those who are away. `timer`: the tag of the timer at which moves_look is to be
// called.
void moves_on_down(actor_t *me, uint64_t timer);
void moves_on_up(actor_t *me, const process_options_t *options, const char *address);
void moves_look(moves_t *m, actor_t *me, const process_options_t *options, uint64_t timer);
// Row MoveActor: an actor of ours is to go, or one without `from` to come.
void moves_on_order(moves_t *m, actor_t *me, const process_options_t *options, const message_t *msg,
                    const Actor__MoveActor *move);
// What was asked with a tag of ours is done, or failed.
void moves_on_answer(moves_t *m, actor_t *me, const process_options_t *options, uint64_t tag,
                     err_t err, const char *why);
