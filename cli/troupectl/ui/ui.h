// ui - the actor of `troupectl ui`. It follows the cluster while a page is open, and is idle
// otherwise.
//
//     system/MASTER, each ──reports──► ui_reports ─┐
//     apiserver ───────────watches──► ui_objects ─┼─► page_feed ─► ui_server ─► the browser
//     and store ◄────────────polls─── ui_problems ┤                    │
//               ◄─────────requests─── ui_probe ───┘                    │
//               ◄─faults, logs, traces, experiments── ui_calls ◄───────┘
//
// docs/dev/ui.md has the design.
#pragma once
#include "actors/shared/chaos/dev_switch.h"
#include "actors/shared/page/page_feed.h"
#include "cli/troupectl/ui/ui_server.h"
#include "runtime/actor/module.h"
#include "runtime/api/kinds.h"
#include "runtime/client/record.h"
#include <stdatomic.h>

// The ConfigMap that the probe writes, when the page asks for writes.
#define UI_PROBE_NAMESPACE "kube-system"
#define UI_PROBE_NAME      "troupe-ui-probe"

typedef struct {
    ui_server_t *server;      // borrowed; used only on the actor's thread while it runs
    atomic_bool *has_written; // set when the probe's ConfigMap may exist
    const char *socket;       // for dev_switch.h; NULL: the cluster is not named by its socket
} ui_args_t;
extern const actor_def_t ui_actor;

// ---- shared by its modules ----------------------------------------------------------------------
#define UI_MODULES(ROW)               \
    ROW(REPORTS, ui_reports_module)   \
    ROW(OBJECTS, ui_objects_module)   \
    ROW(PROBE, ui_probe_module)       \
    ROW(URL, ui_url_module)           \
    ROW(PROBLEMS, ui_problems_module) \
    ROW(CALLS, ui_calls_module)       \
    ROW(PAGES, ui_pages_module)
enum { MODULE_NONE, UI_MODULES(MODULE_ID) };
UI_MODULES(MODULE_DECLARE)

typedef struct {
    modules_t modules;
    const ui_args_t *args;
    page_feed_t feed;
    bool is_watched;       // a page is open
    int64_t busy_until_ms; // until then the probe and the reports are more frequent
} ui_t;

page_feed_t *ui_feed(actor_t *me); // with its time set
void ui_set_busy(actor_t *me);     // for the next seconds
bool ui_is_busy(actor_t *me);

// Returns the API server that answered the probe last, or the next one to try.
const char *ui_probe_server(actor_t *me);
void ui_probe_set_writes(actor_t *me, bool writes);
uint64_t ui_probe_ask(actor_t *me, bool writes, uint64_t tag); // one request like the probe's

err_t ui_url_set(actor_t *me, const char *url, why_t *why) MUST_USE; // "" ends the requests
dev_switch_t ui_machines(actor_t *me);                               // in the actor's arena

void ui_objects_refresh(actor_t *me); // watches again, at any API server
// Returns false if that kind is not listed yet.
bool ui_objects_read(actor_t *me, const kind_t *kind, records_t *ret_all);
bool ui_objects_may_have_real_nodes(actor_t *me);

void ui_calls_begin(void *me, ui_call_t *call, const char *name);
