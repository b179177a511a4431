// survey - builds the parts of a process's report (proto/troupe/survey.proto). A report stays small
// and cheap for any number of actors. runtime/process/surveyor.h sends the reports.
#pragma once
#include "runtime/actor/kit.h"
#include "troupe/survey.pb-c.h"

enum {
    SURVEY_ROLE_ACTORS_MAX = 16, // a role with more actors is reported as a group
    SURVEY_FLOW_WINDOW_MS = 2000,
};

// Returns the Raft state of a store member; NULL: it has none yet. It runs between two calls of the
// actor, on its thread, and only reads.
typedef Survey__Member *survey_member_fn(actor_t *me, arena_t *arena);
void survey_set_member(actor_t *me, survey_member_fn *member); // until the actor ends

struct stage;
struct trace;
// Adds the actors, groups and members of one dispatcher. Call it on that dispatcher's thread.
void survey_add_stage(Survey__Report *report, arena_t *arena, const struct stage *stage);
// Sets the flows from the latest hops. Messages that serve only the survey are left out.
void survey_set_flows(Survey__Report *report, arena_t *arena, struct trace *trace, int64_t now_us);
