#include "actors/machine/setup/join_answer.h"
#include "runtime/api/tree/node.h"
#include "runtime/crypto/pki.h"
#include "runtime/format/base64.h"

enum { NODES_MAX = 100 * 1000, MINUTE_MS = 60 * 1000, SKEW_MAX_MS = 4 * MINUTE_MS };

static node_t *read_json(arena_t *arena, const char *json) {
    node_t *tree = NULL;
    return node_parse_json(arena, json, strlen(json), NODES_MAX, &tree, NULL) ? NULL : tree;
}

const char *join_answer_message(arena_t *arena, const char *json) {
    return or_empty(node_get_str(read_json(arena, json), "message"));
}

err_t join_answer_clock(int64_t ahead_ms, const char *master, why_t *why) {
    if (ahead_ms < SKEW_MAX_MS && ahead_ms > -SKEW_MAX_MS) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the clock of this machine is %lld minutes %s that of %s. Correct it: "
                   "timedatectl set-ntp true",
                   (long long)(llabs(ahead_ms) / MINUTE_MS), ahead_ms > 0 ? "ahead of" : "behind",
                   master);
}

// ---- the CA -------------------------------------------------------------------------------------
static const char *ca_of(arena_t *arena, const char *kubeconfig) {
    nodes_t documents;
    if (is_empty(kubeconfig) ||
        node_parse_yaml(arena, kubeconfig, strlen(kubeconfig), NODES_MAX, 1, &documents, NULL) ||
        !documents.len)
        return NULL;
    const node_t *clusters = node_get(documents.at[0], "clusters");
    const node_t *first = clusters && clusters->type == NODE_LIST ? clusters->first : NULL;
    const char *data = node_get_str(node_get(first, "cluster"), "certificate-authority-data");
    size_t len = strlen(or_empty(data));
    const char *pem = len ? base64_decode(arena, data, len, &len) : NULL;
    // The hash of `troupe join` proves only the first certificate, so no other one is trusted.
    return pem ? pki_first_cert(arena, pem) : NULL;
}

err_t join_answer_info(arena_t *arena, const char *json, join_info_t *ret_info, why_t *why) {
    const node_t *data = node_get(read_json(arena, json), "data");
    *ret_info = (join_info_t){.ca = ca_of(arena, node_get_str(data, "kubeconfig")),
                              .cluster_uid = or_empty(node_get_str(data, "clusterUID")),
                              .api_port = or_empty(node_get_str(data, "apiPort"))};
    return ret_info->ca
               ? ERR_OK
               : why_set(why, ERR_MALFORMED,
                         "the ConfigMap kube-public/cluster-info has no CA; type `troupe token "
                         "create` on a master and use the new line");
}

// ---- machines and files -------------------------------------------------------------------------
static err_t read_machine(const node_t *in, machine_entry_t *ret, why_t *why) {
    const char *role = or_empty(node_get_str(in, "role")), *key = node_get_str(in, "publicKey");
    *ret = (machine_entry_t){.name = or_empty(node_get_str(in, "name")),
                             .address = or_empty(node_get_str(in, "address"))};
    snprintf(ret->public_key, sizeof ret->public_key, "%s", or_empty(key));
    if (!machine_role_parse(role, &ret->role))
        return why_set(why, ERR_MALFORMED, "machine %s: unknown role \"%s\"", ret->name, role);
    return machine_check(ret, why);
}

// They become names of files in one folder, or in folders below it.
static bool is_file_name(const char *name) {
    for (const char *part = name;; part += strcspn(part, "/") + 1) {
        if (!*part || *part == '.' || *part == '/') return false;
        if (!strchr(part, '/')) return true;
    }
}

err_t join_answer_read(arena_t *arena, const char *json, join_answer_t *ret, why_t *why) {
    const node_t *tree = read_json(arena, json);
    const node_t *machines = node_get(tree, "machines"), *files = node_get(tree, "files");
    *ret = (join_answer_t){.cluster = node_get_str(tree, "cluster"),
                           .settings = node_get_str(tree, "settings")};
    if (!ret->cluster || !machines || machines->type != NODE_LIST || !machines->first)
        return why_set(why, ERR_MALFORMED, "the master's answer names no masters");
    ret->machines = ARENA_ARRAY(arena, machine_entry_t, node_len(machines));
    for (const node_t *m = machines->first; m; m = m->next) {
        err_t err = read_machine(m, &ret->machines[ret->machines_len++], why);
        if (err) return err;
    }
    if (!files || files->type != NODE_MAP) return ERR_OK;
    ret->files = ARENA_ARRAY(arena, setup_file_t, node_len(files) + 1);
    for (const node_t *f = files->first; f; f = f->next)
        if (f->type == NODE_STRING && is_file_name(f->key))
            ret->files[ret->files_len++] = (setup_file_t){f->key, f->text};
    return ERR_OK;
}
