#include "actors/machine/admin/join_token.h"
#include "actors/machine/admin/kubeconfig.h"
#include "runtime/api/print/table.h"
#include "runtime/format/rfc3339.h"
#include <errno.h>
#include <sys/random.h>

#define GROUPS_KEY "auth-extra-groups"
#define REPLACES   "replaces "
enum { ENDS_COLUMN = 25, LEFT_COLUMN = 47, ROLES_COLUMN = 54 };

// ---- a new one ----------------------------------------------------------------------------------
// 252 is the largest multiple of 36 in a byte: larger ones would favour some letters.
err_t join_token_new(join_token_t *ret, why_t *why) {
    static const char letters[] = "0123456789abcdefghijklmnopqrstuvwxyz";
    enum { LETTERS = sizeof letters - 1, FAIR = 256 / LETTERS * LETTERS };
    *ret = (join_token_t){0};
    for (size_t i = 0; i < BOOTSTRAP_TOKEN_LEN;) {
        unsigned char byte;
        if (getrandom(&byte, 1, 0) != 1) return why_errno(why, errno, "random numbers");
        if (i == BOOTSTRAP_ID_LEN)
            ret->token[i++] = '.';
        else if (byte < FAIR)
            ret->token[i++] = letters[byte % LETTERS];
    }
    return ERR_OK;
}

// ---- objects ------------------------------------------------------------------------------------
static void print_path_right(text_t *out, const char *name, const char *path, const char *kind,
                             const char *subject) {
    text_addf(out,
              "---\n"
              "apiVersion: rbac.authorization.k8s.io/v1\n"
              "kind: ClusterRole\n"
              "metadata: {name: \"%s\"}\n"
              "rules:\n"
              "- {nonResourceURLs: [\"%s\"], verbs: [post]}\n"
              "---\n"
              "apiVersion: rbac.authorization.k8s.io/v1\n"
              "kind: ClusterRoleBinding\n"
              "metadata: {name: \"%s\"}\n"
              "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: \"%s\"}\n"
              "subjects:\n"
              "- {apiGroup: rbac.authorization.k8s.io, kind: %s, name: \"%s\"}\n",
              name, path, name, name, kind, subject);
}

void join_token_print(text_t *out, const join_token_t *t) {
    text_addf(out,
              "apiVersion: v1\n"
              "kind: Secret\n"
              "metadata:\n"
              "  name: " BOOTSTRAP_TOKEN_NAME "%.*s\n"
              "  namespace: kube-system\n"
              "type: " BOOTSTRAP_TOKEN_TYPE "\n"
              "stringData:\n"
              "  token-id: \"%.*s\"\n"
              "  token-secret: \"%s\"\n"
              "  usage-bootstrap-authentication: \"true\"\n",
              BOOTSTRAP_ID_LEN, t->token, BOOTSTRAP_ID_LEN, t->token,
              t->token + BOOTSTRAP_ID_LEN + 1);
    if (t->replaced_name)
        text_addf(out, "  description: \"" REPLACES "%s\"\n", t->replaced_name);
    else
        text_addf(out, "  description: for `troupe join`\n  " GROUPS_KEY ": %s\n",
                  t->adds_masters ? JOIN_GROUP_ANY : JOIN_GROUP_WORKERS);
    char end[TIME_TEXT_MAX];
    if (t->ends_wall_ms)
        text_addf(out, "  expiration: \"%s\"\n", rfc3339_of_ms(t->ends_wall_ms, end));
    if (!t->replaced_name) return;
    CLEANUP(arena_done) arena_t arena = {0};
    print_path_right(
        out, arena_printf(&arena, "troupe:replace:%s", t->replaced_name),
        arena_printf(&arena, "/cluster/replace/%s/%s", t->replaced_role, t->replaced_name), "User",
        arena_printf(&arena, "system:bootstrap:%.*s", BOOTSTRAP_ID_LEN, t->token));
}

// Names and contents as kubeadm has them, with two further keys.
static void print_cluster_info(text_t *out, const join_info_t *info) {
    text_t config = TEXT_HEAP;
    kubeconfig_print(&config, &(kubeconfig_t){.server = info->server, .ca = info->ca});
    text_add(out, "apiVersion: v1\n"
                  "kind: ConfigMap\n"
                  "metadata: {name: cluster-info, namespace: kube-public}\n"
                  "data:\n");
    text_addf(out, "  clusterUID: \"%s\"\n  apiPort: \"%s\"\n  kubeconfig: |\n", info->cluster_uid,
              info->api_port);
    for (const char *line = text_str(&config); *line; line += strcspn(line, "\n") + 1)
        text_addf(out, "    %.*s\n", (int)strcspn(line, "\n"), line);
    text_done(&config);
    text_add(out, "---\n"
                  "apiVersion: rbac.authorization.k8s.io/v1\n"
                  "kind: Role\n"
                  "metadata: {name: \"kubeadm:bootstrap-signer-clusterinfo\", namespace: "
                  "kube-public}\n"
                  "rules:\n"
                  "- {apiGroups: [\"\"], resources: [configmaps], resourceNames: [cluster-info], "
                  "verbs: [get]}\n"
                  "---\n"
                  "apiVersion: rbac.authorization.k8s.io/v1\n"
                  "kind: RoleBinding\n"
                  "metadata: {name: \"kubeadm:bootstrap-signer-clusterinfo\", namespace: "
                  "kube-public}\n"
                  "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "
                  "\"kubeadm:bootstrap-signer-clusterinfo\"}\n"
                  "subjects:\n"
                  "- {apiGroup: rbac.authorization.k8s.io, kind: User, name: "
                  "\"system:anonymous\"}\n");
}

void join_rights_print(text_t *out, const join_info_t *info) {
    print_cluster_info(out, info);
    print_path_right(out, "troupe:join", "/cluster/join/*", "Group", JOIN_GROUP_ANY);
    print_path_right(out, "troupe:join-worker", "/cluster/join/worker", "Group",
                     JOIN_GROUP_WORKERS);
}

// ---- for people ---------------------------------------------------------------------------------
void join_line_print(text_t *out, const char *address, const char *token, const char *ca_hash) {
    text_addf(out, "troupe join %s --token %s --ca-hash %s", address, token, ca_hash);
}

static const char *left(arena_t *arena, int64_t ends_ms, int64_t now_ms) {
    return ends_ms == INT64_MAX ? "<forever>"
           : ends_ms < now_ms   ? "<expired>"
                                : human_duration(arena, ends_ms - now_ms);
}

void join_token_row(text_t *out, const Core__Secret *secret, int64_t now_wall_ms) {
    arena_t arena = {0};
    size_t start = out->len;
    const char *columns[] = {"TOKEN", "EXPIRES", "LEFT", "JOINS"};
    if (secret) {
        const char *groups = bootstrap_token_value(&arena, secret, GROUPS_KEY);
        const char *text = bootstrap_token_value(&arena, secret, "description");
        int64_t ends_ms = bootstrap_token_ends_ms(secret);
        char end[TIME_TEXT_MAX] = "<never>";
        if (ends_ms != INT64_MAX) rfc3339_print(ends_ms / 1000, 0, 0, end);
        columns[0] =
            arena_printf(&arena, "%s.%s", bootstrap_token_value(&arena, secret, "token-id"),
                         bootstrap_token_value(&arena, secret, "token-secret"));
        columns[1] = arena_strdup(&arena, end);
        columns[2] = left(&arena, ends_ms, now_wall_ms);
        columns[3] = strstr(groups, JOIN_GROUP_ANY)       ? "any machine"
                     : strstr(groups, JOIN_GROUP_WORKERS) ? "workers"
                     : has_prefix(text, REPLACES)         ? text
                                                          : "<none>";
    }
    static const size_t at[] = {0, ENDS_COLUMN, LEFT_COLUMN, ROLES_COLUMN};
    for (size_t i = 0; i < LENGTH_OF(columns); i++) {
        if (i) text_addc(out, ' ');
        text_pad(out, at[i], start);
        text_add(out, columns[i]);
    }
    text_addc(out, '\n');
    arena_done(&arena);
}
