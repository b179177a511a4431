// previous - fills the fields that only release 0.4.0 reads, for a rolling upgrade from it.
//
// This folder goes with the release after 0.5.0, together with these fields and Hello.knows_parts.
// Nothing in it opens stored data.
#pragma once
#include "actors/shared/problems/problem.h"
#include "k8s/core_v1.pb-c.h"
#include "troupe/keys.pb-c.h"
#include "troupe/store.pb-c.h"

// Adds a line to `alarms` for each problem. 0.4.0 decides by these lines alone whether the store of
// a peer is sound.
void previous_add_alarms(const problems_t *problems, Store__StatusReply *reply);
// Sets `keeps_values`. Without it, 0.4.0 refuses to change a setting that the masters share.
void previous_complete_master_state(Keys__MasterState *state);

// A node of 0.4.0 deletes the copies beyond `keep` of steps.Access, unless it has this value.
constexpr int64_t PREVIOUS_KEEP_ALL = INT32_MAX;

// 0.4.0 has no BackupPolicy. This ConfigMap holds the backups of a restored cluster there.
#define PREVIOUS_HOLD_NAMESPACE "kube-system"
#define PREVIOUS_HOLD_NAME      "troupe-backups-held"
bool previous_runs_on_master(const Core__Node *node);
