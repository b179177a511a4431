#include "actors/apiserver/admission/webhook_review.h"
#include "actors/apiserver/admission/plugins.h"
#include "actors/apiserver/webhooks/question.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/format/base64.h"
#include "runtime/format/json_writer.h"
#include <strings.h>

// ---- the question -------------------------------------------------------------------------------
static void add_strings(text_t *out, const char *key, const char *const *values, size_t len) {
    json_addf(out, ",'%s':[", key);
    for (size_t i = 0; i < len; i++) json_addf(out, ",'%s'", values[i]);
    json_addf(out, "]");
}

static void add_kind(text_t *out, const char *key, const kind_t *k) {
    json_addf(out, ",'%s':{'group':'%s','version':'%s','kind':'%s'}", key, k->group, k->version,
              k->name);
}

static void add_resource(const deciding_t *d, text_t *out, const char *key, const char *sub_key,
                         const kind_t *k) {
    change_resource_t resource = change_resource(d, k);
    json_addf(out, ",'%s':{'group':'%s','version':'%s','resource':'%s'}", key, k->group, k->version,
              resource.plural);
    if (*resource.sub) json_addf(out, ",'%s':'%s'", sub_key, resource.sub);
}

// Policies that are written for Kubernetes name the service account of each controller.
static void add_account(text_t *out, const char *account) {
    json_addf(out,
              ",'userInfo':{'username':'" USER_ACCOUNT "kube-system:%s','groups':["
              "'system:serviceaccounts','system:serviceaccounts:kube-system','%s']}",
              account, GROUP_AUTHENTICATED);
}

static void add_user(text_t *out, const identity_t *who) {
    json_addf(out, ",'userInfo':{'username':'%s'", who->user);
    if (!is_empty(who->uid)) json_addf(out, ",'uid':'%s'", who->uid);
    add_strings(out, "groups", who->groups, who->groups_len);
    if (who->extra_len) json_addf(out, ",'extra':{");
    for (size_t i = 0; i < who->extra_len; i++)
        add_strings(out, who->extra[i]->key, who->extra[i]->values, who->extra[i]->n_values);
    json_addf(out, who->extra_len ? "}}" : "}");
}

static void add_object(text_t *out, const char *key, const kind_t *k, const ProtobufCMessage *obj) {
    json_addf(out, ",'%s':", key);
    if (obj)
        json_write_object(k, obj, out);
    else
        json_addf(out, "null");
}

// Kubernetes shows the grace period that it has worked out, and for two kinds the UID.
static Api__Delete completed_options(const deciding_t *d) {
    Api__Delete options = *d->options;
    const kind_t *k = d->r->stored;
    const Meta__ObjectMeta *meta = object_meta_read(d->old);
    if (k->strategy & STRATEGY_GRACEFUL_DELETE && !meta->deletiontimestamp) {
        options.grace_seconds =
            k->grace_s(d->old, options.has_grace ? &d->options->grace_seconds : NULL);
        options.has_grace = true;
    }
    if (k == &namespace_kind || k == &customresourcedefinition_kind) options.uid = meta->uid;
    return options;
}

static void add_delete_options(const deciding_t *d, text_t *out) {
    const Api__Delete completed = completed_options(d), *options = &completed;
    if (options->has_grace)
        text_addf(out, ",\"gracePeriodSeconds\":%lld", (long long)options->grace_seconds);
    if (d->r->sent && d->r->sent->has_orphan_dependents)
        json_addf(out, ",'orphanDependents':%s", json_bool(streq(options->propagation, "Orphan")));
    else if (!is_empty(options->propagation))
        json_addf(out, ",'propagationPolicy':'%s'", options->propagation);
    if (is_empty(options->uid) && is_empty(options->resource_version)) return;
    json_addf(out, ",'preconditions':{");
    if (!is_empty(options->uid)) json_addf(out, ",'uid':'%s'", options->uid);
    if (!is_empty(options->resource_version))
        json_addf(out, ",'resourceVersion':'%s'", options->resource_version);
    json_addf(out, "}");
}

// A question must stay the same after its answer has renamed the object.
static const char *shown_name(const deciding_t *d) {
    const request_t *r = d->r;
    return r->made && (*r->sent_name || !d->is_named) ? r->sent_name : r->name;
}

static void add_about(const deciding_t *d, const view_t *view, text_t *out) {
    const request_t *r = d->r;
    const char *operation = change_operation(d);
    add_kind(out, "kind", view->kind);
    add_resource(d, out, "resource", "subResource", view->resource);
    const kind_t *asked = view->resource == r->asked ? r->asked : change_version(d);
    add_kind(out, "requestKind", d->body_kind ? d->body_kind : asked);
    add_resource(d, out, "requestResource", "requestSubResource", asked);
    const char *name = shown_name(d);
    if (*name) json_addf(out, ",'name':'%s'", name);
    const char *ns = r->stored == &namespace_kind ? name : r->ns;
    if (*ns) json_addf(out, ",'namespace':'%s'", ns);
    json_addf(out, ",'operation':'%s'", operation);
    if (is_empty(r->account))
        add_user(out, &r->who);
    else
        add_account(out, r->account);
    json_addf(out, ",'dryRun':%s", json_bool(r->dry_run));
    static const char *const options[] = {"CreateOptions", "UpdateOptions", "DeleteOptions"};
    const char *kind = NULL;
    for (size_t i = 0; i < LENGTH_OF(options); i++)
        if (strncasecmp(options[i], operation, strlen(operation)) == 0) kind = options[i];
    if (!kind) { // a connection has its options as the object
        json_addf(out, ",'options':null");
        return;
    }
    json_addf(out, ",'options':{'kind':'%s','apiVersion':'meta.k8s.io/v1'", kind);
    if (d->change == CHANGE_DELETE) add_delete_options(d, out);
    const char *manager = r->sent ? r->sent->field_manager : "";
    if (r->verb == VERB_APPLY) manager = r->apply->field_manager;
    if (!is_empty(manager)) json_addf(out, ",'fieldManager':'%s'", manager);
    if (r->sent && !is_empty(r->sent->field_validation))
        json_addf(out, ",'fieldValidation':'%s'", r->sent->field_validation);
    json_addf(out, r->dry_run ? ",'dryRun':['All']}" : "}");
}

const text_t *webhook_review_about(const deciding_t *d, const view_t *view) {
    text_t *json = ARENA_NEW(d->arena, text_t);
    json->arena = d->arena;
    text_addc(json, '{');
    add_about(d, view, json);
    text_addc(json, '}');
    return json;
}

review_question_t webhook_review_ask(const deciding_t *d, const view_t *view, bool is_beta) {
    text_t request = {.arena = d->arena}, json = {.arena = d->arena};
    add_object(&request, "object", view->kind, view->obj);
    add_object(&request, "oldObject", view->kind, view->old);
    add_about(d, view, &request);
    const char *uid = question_uid(d->arena, d->r->seed, &request);
    json_addf(&json, "{'kind':'AdmissionReview','apiVersion':'%s','request':{'uid':'%s',%s}}",
              is_beta ? "admission.k8s.io/v1beta1" : "admission.k8s.io/v1", uid,
              text_str(&request));
    return (review_question_t){uid, json, is_beta};
}

// ---- the answer ---------------------------------------------------------------------------------
// Go reads bytes from base64 or from a list of numbers. Rust's kube-rs sends the list.
static bool read_bytes(arena_t *arena, const node_t *value, bytes_t *ret) {
    if (value->type == NODE_STRING)
        ret->at = (const uint8_t *)base64_decode(arena, value->text, value->text_len, &ret->len);
    return ret->at || json_read_byte_list(arena, value, ret);
}

static err_t read_patch(arena_t *arena, const node_t *response, bool is_beta, bytes_t *ret,
                        why_t *why) {
    const node_t *patch = node_get(response, "patch");
    if (!patch || patch->type == NODE_NULL) return ERR_OK;
    if (!read_bytes(arena, patch, ret))
        return why_set(why, ERR_MALFORMED, "response.patch is not base64");
    if (ret->len && !is_beta && !streq(or_empty(node_get_str(response, "patchType")), "JSONPatch"))
        return why_set(why, ERR_MALFORMED, "webhook returned response.patch but not JSONPatch");
    while (ret->len && ret->at[ret->len - 1] == '\n') ret->len--; // as Go's Encoder writes it
    return ERR_OK;
}

static void read_warnings(arena_t *arena, const node_t *warnings, review_answer_t *ret) {
    if (!warnings || warnings->type != NODE_LIST) return;
    const char **all = ARENA_ARRAY(arena, const char *, node_len(warnings) + 1);
    for (const node_t *one = warnings->first; one; one = one->next)
        if (one->type == NODE_STRING)
            all[ret->warnings_len++] = one->text + strspn(one->text, AUDIT_MARK);
    ret->warnings = all;
}

static Meta__StatusDetails *read_details(arena_t *arena, const node_t *details) {
    read_errors_t errors = {0};
    if (!details) return NULL;
    void *read = json_read_node(arena, &meta__status_details__descriptor, details, false, &errors);
    return errors.len ? NULL : read;
}

static err_t check_kind(const node_t *root, why_t *why) {
    const char *version = or_empty(node_get_str(root, "apiVersion"));
    const char *kind = or_empty(node_get_str(root, "kind"));
    if (streq(version, "admission.k8s.io/v1") && streq(kind, "AdmissionReview")) return ERR_OK;
    return why_set(why, ERR_MALFORMED,
                   "expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got "
                   "%s%s, Kind=%s",
                   strchr(version, '/') ? "" : "/", version, kind);
}

err_t webhook_review_read(arena_t *arena, bytes_t json, const review_question_t *question,
                          review_answer_t *ret, why_t *why) {
    const char *uid = question->uid;
    node_t *root;
    *ret = (review_answer_t){.message = "", .reason = ""};
    err_t err =
        node_parse_json(arena, (const char *)json.at, json.len, CODEC_NODES_MAX, &root, why);
    if (err) return why_wrap(why, ERR_MALFORMED, "its answer is no JSON");
    const node_t *response = node_get(root, "response");
    if (!response || response->type != NODE_MAP)
        return why_set(why, ERR_MALFORMED, "webhook response was absent");
    if (!question->is_beta && !streq(or_empty(node_get_str(response, "uid")), uid))
        return why_set(why, ERR_MALFORMED, "expected response.uid=\"%s\", got \"%s\"", uid,
                       or_empty(node_get_str(response, "uid")));
    if (!question->is_beta && check_kind(root, why)) return ERR_MALFORMED;
    const node_t *allowed = node_get(response, "allowed"), *status = node_get(response, "status");
    int64_t code = 0;
    ret->is_allowed = allowed && allowed->type == NODE_BOOL && allowed->is_true;
    ret->message = or_empty(node_get_str(status, "message"));
    ret->reason = or_empty(node_get_str(status, "reason"));
    const node_t *number = node_get(status, "code");
    if (number && node_is_int(number, &code) && code > 0 && code < 600) ret->code = (int32_t)code;
    ret->details = read_details(arena, node_get(status, "details"));
    ret->annotations = node_get(response, "auditAnnotations");
    read_warnings(arena, node_get(response, "warnings"), ret);
    return read_patch(arena, response, question->is_beta, &ret->patch, why);
}
