#include "actors/steps/rotation/rotation.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"

enum { POLL_MS = 50 };

err_t rotation_judge(rotation_t *r, err_t err, why_t *why) {
    rotation_lock_renew(r);
    if (!err) r->waits_since_ms = 0;
    if (err != ERR_CONFLICT && !err_is_retryable(err)) return err;
    if (!r->waits_since_ms) r->waits_since_ms = clock_monotonic_ms();
    if (wait_until(r->waits_since_ms + r->ops.timeout_s * 1000, POLL_MS)) return ERR_OK;
    const why_t last = *why;
    return why_set(why, ERR_TIMEOUT, "%s. Then type this command again", last.text);
}
