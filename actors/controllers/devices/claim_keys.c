#include "actors/controllers/devices/claim_keys.h"
#include "actors/shared/devices/pod_claims.h"

static void touch_claim(controller_t *c, const char *ns, const char *name) {
    if (!is_empty(name)) controller_touch(c, arena_printf(controller_arena(c), "%s/%s", ns, name));
}

void touch_claims_of(controller_t *c, const record_t *r) {
    const Core__Pod *pod = RECORD_AS(Core__Pod, r);
    for (size_t i = 0; pod->spec && i < pod->spec->n_resourceclaims; i++)
        touch_claim(c, r->namespace_, pod_device_claim_name(pod, pod->spec->resourceclaims[i]));
    touch_claim(c, r->namespace_, pod_extended_claim_name(pod));
}
