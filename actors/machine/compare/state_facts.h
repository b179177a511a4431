// state_facts - the state of a node in a form that can be compared. Pure.
//
//     kernel, containerd, HAProxy, DNS ─► real facts ──┐   (node_reading.h, on the node)
//                                                      ├─► differences
//     objects of the API ───────────────► wanted facts ┘   (node_wanted.h, on a master)
//
// A fact is one item of a key, within a subject:
//
//     service rules    10.96.0.9:80/tcp    10.244.1.2:8080
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"

typedef enum {
    FACTS_CONTAINERS,
    FACTS_ADDRESSES,
    FACTS_SERVICES,
    FACTS_POLICIES,
    FACTS_ROUTES,
    FACTS_NAMES,
    FACTS_INGRESS,
    FACTS_MOUNTS,
    FACTS_GIVEN,  // settings and surroundings of the node, which the wanted facts depend on
    FACTS_UNREAD, // the key is the name of a subject, and the item says why it cannot be read
    FACTS_SUBJECTS,
} facts_subject_t;
extern const char *const facts_subject_names[FACTS_SUBJECTS];

// Keys of FACTS_GIVEN.
#define GIVEN_VERSION       "version"
#define GIVEN_POD_RANGE     "pod range" // as the proxy is configured; missing: there is no proxy
#define GIVEN_SERVICE_RANGE "service range"
#define GIVEN_NODE_IP       "node address"
#define GIVEN_OTHER_IP      "other address" // for loadBalancerAddresses=all
#define GIVEN_DEVICE        "device" // with the node's address; missing: the proxy has noRoutes
#define GIVEN_OTHER_ROUTE   "other route" // of other programs: "DESTINATION GATEWAY DEVICE"
#define GIVEN_LISTENER      "listener"    // "80/tcp"
#define GIVEN_TABLE         "table"       // an active nftables table
#define GIVEN_OWN_CNI       "cni"         // Troupe's containerd and proxy connect the pods
#define GIVEN_DNS           "dns"         // the node runs a DNS server

// Begins as {.arena = …}, which gets all texts.
typedef struct {
    arena_t *arena;
    map_t of[FACTS_SUBJECTS];
    map_t owners;
} state_facts_t;
void state_facts_done(state_facts_t *facts);

typedef struct {
    const char **at; // sorted; each once
    size_t len;
} facts_items_t;

// Control characters become "?".
void state_facts_add(state_facts_t *facts, facts_subject_t subject, const char *key,
                     const char *item);
facts_items_t state_facts_items(const state_facts_t *facts, facts_subject_t subject,
                                const char *key);
bool state_facts_has(const state_facts_t *facts, facts_subject_t subject, const char *key,
                     const char *item);
const char *state_facts_given(const state_facts_t *facts, const char *key); // NULL: none
void state_facts_add_unread(state_facts_t *facts, facts_subject_t subject, const char *reason);
// Names the object that a key belongs to, such as "Service default/web", for its differences.
void state_facts_set_owner(state_facts_t *wanted, const char *key, const char *owner);
// Replaces the wanted items of a key by the real ones, so that it has no difference.
void state_facts_accept(state_facts_t *wanted, const state_facts_t *real, facts_subject_t subject,
                        const char *key);

// The text has one line for each fact. Lines that the reader does not know are ignored.
void state_facts_print(const state_facts_t *facts, text_t *out);
void state_facts_parse(state_facts_t *facts, const char *text);

typedef struct {
    const char *text;
    const char *id; // stays the same while the node's side does, even if the API's side changes
} facts_difference_t;
typedef VEC(facts_difference_t) facts_differences_t;
// Appends the differences, with texts in the arena of `wanted`. An unread subject is one of them.
void state_facts_compare(const state_facts_t *wanted, const state_facts_t *real,
                         facts_differences_t *out);
