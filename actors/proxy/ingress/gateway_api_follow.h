// gateway_api_follow - watches the objects of the Gateway API on a node, and keeps their plan.
//
// It watches only while a Gateway has a Service, and only the kinds that the controller lists.
#pragma once
#include "actors/proxy/ingress/former_certificates.h"
#include "actors/shared/routing/gateway_api/gateway_api_plan.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/client/informer.h"

enum { GATEWAY_API_FOLLOW_TAGS = GATEWAY_API_KINDS + 2, GATEWAY_API_VERSION_BYTES = 64 };

typedef enum {
    GATEWAY_API_FOLLOW_NONE, // there are no Gateways
    GATEWAY_API_FOLLOW_WAITING,
    GATEWAY_API_FOLLOW_PARTIAL, // a kind cannot be listed
    GATEWAY_API_FOLLOW_READY,
} gateway_api_follow_state_t;

typedef struct {
    // The owner sets these.
    uint64_t tag; // the first of its tags
    informer_t *services;
    former_certificates_t secrets; // the owner also ticks it

    informer_t *informers[GATEWAY_API_FOLLOW_TAGS]; // the kinds, the ConfigMap, the Namespaces
    kind_t kinds[GATEWAY_API_KINDS];
    char versions[GATEWAY_API_KINDS][GATEWAY_API_VERSION_BYTES];
    record_t *published; // the last ConfigMap, also after its deletion; owned
    gateway_api_follow_state_t state;
    int64_t give_up_ms; // when the wait for a refused list ends; 0: none is refused
    arena_t arena;
    gateway_api_plan_t plan;
    map_t used; // key of a Service or a parent -> the record that the plan borrows, or this struct
    bool is_dirty, has_new_list; // the owner may set the first, and clears the second
} gateway_api_follow_t;

// These return true if it was their message or timer.
bool gateway_api_follow_handle(gateway_api_follow_t *self, actor_t *me, const message_t *msg,
                               const void *body);
bool gateway_api_follow_timer(gateway_api_follow_t *self, actor_t *me, uint64_t tag);
void gateway_api_follow_on_service(void *self, const record_t *was, const record_t *is);

// Starts the watches, and sets `state`. A plan without one kind could open what that kind protects.
// So if a list stays refused, the node closes all listeners. It goes on with the Ingresses, but
// gives them no host that may be a Gateway's.
void gateway_api_follow_start(gateway_api_follow_t *self, actor_t *me);
// Ends them, and frees everything. It can be started again.
void gateway_api_follow_stop(gateway_api_follow_t *self, actor_t *me);
const Core__ConfigMap *gateway_api_follow_published(const gateway_api_follow_t *self); // or NULL
// Returns NULL while there are no Gateways, or it waits. Only what the plan has in its arena
// outlasts the round.
const gateway_api_plan_t *gateway_api_follow_plan(gateway_api_follow_t *self,
                                                  const network_settings_t *settings);
