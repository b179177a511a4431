// accounttokens - fills Secrets of type kubernetes.io/service-account-token, and deletes them with
// their account. The API server signs the token when the account's uid is written to the Secret
// (actors/apiserver/admission/account_admission.c). A key is a Secret's.
#include "actors/controllers/rows.h"

#define TYPE         "kubernetes.io/service-account-token"
#define ACCOUNT_NAME "kubernetes.io/service-account.name"
#define ACCOUNT_UID  "kubernetes.io/service-account.uid"

enum { MISSING_MS = 1000 }; // the cache may know of the account a little later than of the Secret

enum { SECRETS, ACCOUNTS };
static const follow_t follows[] = {
    [SECRETS] = {"", "v1", "Secret", {index_by_namespace}},
    [ACCOUNTS] = {"", "v1", "ServiceAccount"},
    {0},
};

static bool is_token(const record_t *r) {
    return streq(or_empty(RECORD_AS(Core__Secret, r)->type), TYPE);
}

static void on_secret(void *arg, const record_t *was, const record_t *is) {
    if (is && is_token(is)) controller_touch_record(arg, is);
}

static void on_account(void *arg, const record_t *was, const record_t *is) {
    controller_t *c = arg;
    const record_t *account = is ? is : was;
    records_t secrets = controller_by(c, SECRETS, index_by_namespace, account->namespace_);
    for (size_t i = 0; i < secrets.len; i++)
        if (is_token(secrets.at[i]) &&
            streq(or_empty(object_annotation(secrets.at[i]->object, ACCOUNT_NAME)), account->name))
            controller_touch_record(c, secrets.at[i]);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, SECRETS), on_secret, c);
    informer_subscribe(controller_cache(c, ACCOUNTS), on_account, c);
}

static bool has_token(const Core__Secret *secret) {
    for (size_t i = 0; i < secret->n_data; i++)
        if (streq(or_empty(secret->data[i]->key), "token") && secret->data[i]->value.len)
            return true;
    return false;
}

typedef struct {
    bool was_missing; // the account, when the key was synced last
} account_tokens_memory_t;

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, SECRETS), key);
    if (!r || !is_token(r)) {
        controller_forget(c, key);
        return;
    }
    account_tokens_memory_t *memory = controller_memory(c, key);
    const char *name = or_empty(object_annotation(r->object, ACCOUNT_NAME));
    const char *uid = object_annotation(r->object, ACCOUNT_UID);
    const record_t *account = informer_get(controller_cache(c, ACCOUNTS), r->namespace_, name);
    if (!account && !memory->was_missing) {
        memory->was_missing = true;
        controller_touch_after(c, key, MISSING_MS);
        return;
    }
    memory->was_missing = !account;
    if (!account || (uid && !streq(uid, account->uid))) {
        const api_delete_options_t options = {.uid = r->uid};
        controller_delete(c, controller_kind(c, SECRETS), r->namespace_, r->name, &options);
        return;
    }
    if (uid && has_token(RECORD_AS(Core__Secret, r))) return;
    ProtobufCMessage *secret = msg_dup(controller_arena(c), r->object);
    object_set_annotation(controller_arena(c), secret, ACCOUNT_UID, account->uid);
    controller_update(c, controller_kind(c, SECRETS), NULL, secret);
}

const controller_def_t accounttokens_controller = {
    .name = "tokens-controller",
    .follows = follows,
    .memory_size = sizeof(account_tokens_memory_t),
    .start = start,
    .sync = sync,
};
