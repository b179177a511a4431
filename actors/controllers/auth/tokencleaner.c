// tokencleaner - deletes bootstrap tokens at the end of their time. A key is a Secret's.
#include "actors/controllers/rows.h"
#include "runtime/api/helpers/bootstrap_token.h"

enum { SECRETS };
static const follow_t follows[] = {[SECRETS] = {"", "v1", "Secret"}, {0}};

static bool is_token(const record_t *r) {
    return streq(r->namespace_, "kube-system") &&
           streq(or_empty(RECORD_AS(Core__Secret, r)->type), BOOTSTRAP_TOKEN_TYPE);
}

static void on_secret(void *arg, const record_t *was, const record_t *is) {
    if (is && is_token(is)) controller_touch_record(arg, is);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, SECRETS), on_secret, c);
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, SECRETS), key);
    if (!r || !is_token(r)) return;
    int64_t ends_ms = bootstrap_token_ends_ms(RECORD_AS(Core__Secret, r));
    if (!ends_ms || ends_ms == INT64_MAX) return; // a time that cannot be read is for a person
    int64_t left_ms = ends_ms - actor_wall_ms(controller_actor(c));
    if (left_ms >= 0) {
        controller_touch_after(c, key, left_ms + 1);
        return;
    }
    const api_delete_options_t options = {.uid = r->uid, .revision = r->revision};
    controller_delete(c, controller_kind(c, SECRETS), r->namespace_, r->name, &options);
}

const controller_def_t tokencleaner_controller = {
    .name = "token-cleaner",
    .follows = follows,
    .start = start,
    .sync = sync,
};
