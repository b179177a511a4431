// liveness - when each node was last heard, and which of them have fallen silent.
//
// Kubelets say that they live several times a second; nothing of it reaches the store. The node
// lifecycle controller opens a stream and is told every node once, then only changes of mind: a
// node silent for longer than it asked, or heard again. Pure: told the time.
//
// A server that is cut off receives no reports either. No node may time out for that, as the
// server's controllers may lead when it is back. So when half of a node's time is over, the server
// checks that the store answers. Without an answer no node times out. After a late answer the time
// starts anew. It also does for a new listener, as nothing was checked while there was none.
//
// When a node times out, the listener also gets the nodes that are late. So it sees at once whether
// one node has failed or the connection to all of them.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/vec.h"

enum { LIVENESS_NODES_MAX = 20 * 1000, LIVENESS_LATE_MS = 200 };

typedef struct {
    char *name;
    uint64_t incarnation;
    int64_t heard_ms;
    int64_t excused_ms;   // by a late check; once after each report, as a store may always be slow
    int64_t allowance_ms; // replaces a shorter timeout (actors/shared/liveness/allowances.h)
    int64_t lone_timeout_ms; // the same, but the node reports less often
} node_life_t;

typedef struct {
    map_t nodes;      // name -> node_life_t *
    int64_t since_ms; // nobody could be heard before: silence counts from here
    bool is_checking;
    int64_t checking_ms, checked_ms; // when the last check began, and the last answered one
    int64_t timely_ms;               // when the last one began that was answered in time
} liveness_t;
void liveness_done(liveness_t *l);
// False: too many nodes. Told late (by another API server), it counts from when it was heard.
bool liveness_heard(liveness_t *l, const char *node, uint64_t incarnation, int64_t heard_ms);
// Returns the pause that this report ends; call it before liveness_heard. 0: the kubelet has
// restarted, or nothing shows that this server could receive reports meanwhile.
int64_t liveness_pause_ms(const liveness_t *l, const char *node, uint64_t incarnation,
                          int64_t heard_ms);

void liveness_forget(liveness_t *l, const char *node);    // it is no node of the cluster any more
bool liveness_begin_check(liveness_t *l, int64_t now_ms); // false: one is under way
void liveness_end_check(liveness_t *l, int64_t now_ms);   // the store has answered

// One listener's view: what it was told last.
typedef struct {
    int64_t silent_after_ms, since_ms;
    bool grants_allowances;
    map_t told; // name -> LISTENER_*; absent: never told
} listener_t;
void listener_done(listener_t *listener);
void listener_forget(listener_t *listener, const char *node);
// Would this node's sign of life be news to him (new, or back from silence)?
bool listener_wants(const listener_t *listener, const char *node);

typedef struct {
    const char *node;
    int64_t age_ms;
    bool silent;
    uint64_t incarnation;
    bool is_late; // not silent, but half of its time is over
} node_news_t;
typedef VEC(node_news_t) node_news_list_t;
// What the listener has to be told now, in order of names, then the late nodes; it counts as told.
// *ret_next_ms: when to look again if nothing is heard until then (INT64_MAX: never). The list's
// names are borrowed.
// True: a node's timeout waits for a check; look again after it.
bool listener_news(listener_t *listener, const liveness_t *l, int64_t now_ms,
                   node_news_list_t *ret_news, int64_t *ret_next_ms);
