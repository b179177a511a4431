// shares - divides the limits of a node or of the cluster among namespaces. Pure.
//
// Nothing is left out while all items fit. Otherwise each namespace may use the same amount, and
// what small namespaces do not need raises that amount:
//
//     limit 100; a wants 10, b 50, c 900   ─►   the share is 45: a keeps all, b and c lose items
//
// A namespace keeps its items in the order of their rank. What is still free then goes to the
// items that were left out, in the same order.
#pragma once
#include "k8s/meta_v1.pb-c.h"
#include "runtime/base/check.h"

#define SHARE_EVENT_REASON "ShareExceeded"
enum {
    SHARES_LIMITS_MAX = 6,
    SHARE_EVENTS_PER_NAMESPACE = 5,         // further objects that lose get no event
    SHARE_REPORT_AGAIN_MS = 30 * 60 * 1000, // events expire after an hour
};

typedef struct {
    const char *what; // for people: "service ports"
    uint64_t max;
} share_limit_t;

typedef struct {
    const char *namespace_name;
    uint64_t costs[SHARES_LIMITS_MAX]; // for each limit
    int64_t rank;                      // lower ones are kept first; then earlier ones in the array
    // It is left out only if it exceeds a limit alone, and it takes nothing from the other items.
    bool is_exempt;
    const share_limit_t *exceeded; // the result; NULL: it is served
} share_item_t;

// Returns an item without costs. Older objects rank first, and those of kube-system are exempt.
share_item_t shares_item_of(const Meta__ObjectMeta *meta);
// The same for a Service: default/kubernetes is exempt, too.
share_item_t shares_item_of_service(const Meta__ObjectMeta *meta);

void shares_divide(share_item_t *items, size_t len, const share_limit_t *limits, size_t limits_len);
