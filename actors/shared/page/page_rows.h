// page_rows - turns reports of processes, and objects, into the rows of a page_feed. Pure.
#pragma once
#include "actors/shared/page/page_feed.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/client/record.h"
#include "troupe/survey.pb-c.h"

void page_rows_of_report(page_feed_t *feed, const Survey__Report *report); // process, member
void page_rows_of_flows(page_feed_t *feed, const Survey__Report *report);  // traffic
// An informer's subscriber for pods, nodes, deployments, events or experiments. `feed` is a
// page_feed_t.
void page_rows_of_object(void *feed, const record_t *was, const record_t *is);
bool page_node_is_simulated(const Core__Node *node);
