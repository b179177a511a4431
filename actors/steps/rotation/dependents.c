// dependents - renews the objects that depend on the CA or on the key of service accounts.
#include "actors/machine/admin/api_address_ops.h"
#include "actors/machine/admin/join_token.h"
#include "actors/machine/admin/token_ops.h"
#include "actors/steps/rotation/rotation.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/crypto/jwt.h"
#include "runtime/crypto/pki.h"
#include "runtime/format/base64.h"
#include "runtime/format/json_writer.h"

#define TOKEN_SECRETS "type=kubernetes.io/service-account-token"

static const char *pki_dir(const rotation_t *r, arena_t *arena) {
    return arena_printf(arena, "%s/pki", r->ops.vars.data);
}

// An object that was deleted meanwhile needs no change.
static err_t patch(rotation_t *r, arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                   const char *json, why_t *why) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    err_t err =
        admin_patch_in(r->client, arena, k, or_empty(meta->namespace_), meta->name, json, why);
    return !err || err == ERR_NOT_FOUND ? ERR_OK : why_wrap(why, err, "%s %s", k->name, meta->name);
}

// A tenant can make its Secret immutable, or too large for a change. With --force, such a Secret
// must not keep a stolen key valid. `done` is printed after the Secret's name; it may be NULL.
static err_t patch_secret(rotation_t *r, arena_t *arena, const ProtobufCMessage *secret,
                          const char *json, const char *done, why_t *why) {
    const Meta__ObjectMeta *meta = object_meta_read(secret);
    err_t err = patch(r, arena, &secret_kind, secret, json, why);
    if (!err && done) printf("Secret %s/%s %s.\n", meta->namespace_, meta->name, done);
    if (err != ERR_INVALID && err != ERR_TOO_LARGE) return err;
    if (!r->forces)
        return why_wrap(why, err, "delete the Secret %s/%s, or add --force", meta->namespace_,
                        meta->name);
    printf("Secret %s/%s cannot be changed, and is outdated now. Create it again.\n",
           meta->namespace_, meta->name);
    return ERR_OK;
}

// ---- tokens -------------------------------------------------------------------------------------
static err_t notify_kubelets(rotation_t *r, arena_t *arena, const char *id, why_t *why) {
    const char *json =
        json_printf(arena, "{'metadata':{'annotations':{'" ROTATION_TOKEN_KEY "':'%s'}}}", id);
    admin_list_t nodes;
    err_t err = admin_list(r->client, arena, &node_kind, NULL, "", &nodes, why);
    for (size_t i = 0; !err && i < nodes.len; i++)
        err = patch(r, arena, &node_kind, nodes.at[i], json, why);
    return err;
}

static const char *token_of(arena_t *arena, const Core__Secret *secret) {
    for (size_t i = 0; i < secret->n_data; i++) {
        const ProtobufCBinaryData value = secret->data[i]->value;
        if (streq(or_empty(secret->data[i]->key), "token") && value.len)
            return arena_strndup(arena, (const char *)value.data, value.len);
    }
    return "";
}

// A new token in a Secret ends the old one at once. So that is left to the end of the overlap.
static err_t update_tokens(rotation_t *r, arena_t *arena, const char *id, why_t *why) {
    CLEANUP(jwt_key_close) jwt_key_t *key = NULL;
    admin_list_t secrets = {0};
    err_t err = notify_kubelets(r, arena, id, why);
    if (!err) err = jwt_key_open(pki_dir(r, arena), &key, why);
    if (!err) err = admin_list(r->client, arena, &secret_kind, NULL, TOKEN_SECRETS, &secrets, why);
    if (!err && !r->finishes)
        puts("Pods get new tokens now. Replace the tokens that `troupectl create token` has made.");
    for (size_t i = 0; !err && i < secrets.len; i++) {
        const Meta__ObjectMeta *meta = object_meta_read(secrets.at[i]);
        if (!jwt_is_of_other_key(arena, key, token_of(arena, (const Core__Secret *)secrets.at[i])))
            continue;
        if (r->finishes)
            err = patch_secret(r, arena, secrets.at[i], "{\"data\":{\"token\":null}}",
                               "has a new token", why);
        else
            printf("Secret %s/%s gets a new token at the end of the overlap.\n", meta->namespace_,
                   meta->name);
    }
    return err;
}

// ---- the CA -------------------------------------------------------------------------------------
static err_t update_cluster_info(rotation_t *r, arena_t *arena, const char *ca, why_t *why) {
    admin_list_t found;
    err_t err = admin_list(r->client, arena, &configmap_kind, "kube-public",
                           "metadata.name=cluster-info", &found, why);
    if (err || !found.len) return err;
    const char *address =
        token_address(arena, &r->ops.vars, api_address_or_own(arena, &r->ops.vars, 0));
    return token_publish_info(r->client, arena, &r->ops.vars, address, ca, why);
}

static err_t update_ca(rotation_t *r, arena_t *arena, why_t *why) {
    if (!r->finishes) {
        puts("The admin.conf of each master is renewed. Replace its copies, the files of `troupe\n"
             "kubeconfig`, and the certificates of CertificateSigningRequests.");
        return ERR_OK;
    }
    CLEANUP(pki_close) pki_ca_t *ca = NULL;
    admin_list_t secrets = {0};
    err_t err = pki_open(pki_dir(r, arena), &ca, why);
    if (!err) err = admin_list(r->client, arena, &secret_kind, NULL, TOKEN_SECRETS, &secrets, why);
    if (err) return err;
    const char *pem = pki_first_cert(arena, pki_ca_cert(ca));
    const char *json =
        json_printf(arena, "{'data':{'ca.crt':'%s'}}", base64_encode(arena, pem, strlen(pem)));
    for (size_t i = 0; !err && i < secrets.len; i++)
        err = patch_secret(r, arena, secrets.at[i], json, NULL, why);
    return err ? err : update_cluster_info(r, arena, pem, why);
}

err_t rotation_update_dependents(rotation_t *r, arena_t *arena, const Keys__Key *active,
                                 why_t *why) {
    return active->purpose == KEYS__PURPOSE__CA ? update_ca(r, arena, why)
                                                : update_tokens(r, arena, active->id, why);
}
