#include "cli/troupe/location/lost_node.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"

#define MASTER_ROLE "node-role.kubernetes.io/control-plane"

// The kubelet or a controller sets such a label or taint again.
static bool is_automatic(const char *key) {
    return has_prefix(key, "kubernetes.io/") || has_prefix(key, "beta.kubernetes.io/") ||
           has_prefix(key, "node.kubernetes.io/") || streq(key, MASTER_ROLE) ||
           streq(key, LABEL_DRBD);
}

static void add_taints(text_t *out, const Core__Node *node) {
    size_t count = 0;
    for (size_t i = 0; node->spec && i < node->spec->n_taints; i++) {
        const Core__Taint *taint = node->spec->taints[i];
        if (is_automatic(or_empty(taint->key))) continue;
        text_addf(out, "%s%s=%s:%s",
                  count++ ? "," : "    add to its join:  --register-with-taints ",
                  or_empty(taint->key), or_empty(taint->value), or_empty(taint->effect));
    }
    if (count) text_addc(out, '\n');
}

static void add_labels(text_t *out, const Meta__ObjectMeta *meta) {
    size_t count = 0;
    for (size_t i = 0; i < meta->n_labels; i++) {
        if (is_automatic(or_empty(meta->labels[i]->key))) continue;
        if (!count++) text_addf(out, "    then type:        troupectl label node %s", meta->name);
        text_addf(out, " %s=%s", or_empty(meta->labels[i]->key), or_empty(meta->labels[i]->value));
    }
    if (count) text_addc(out, '\n');
}

static void add_bare_pods(text_t *out, const char *node, const admin_list_t *pods) {
    for (size_t i = 0; i < pods->len; i++) {
        const Core__Pod *pod = (const Core__Pod *)pods->at[i];
        if (streq(or_empty(pod->spec->nodename), node) && !object_controller(&pod->base) &&
            !pod_has_ended(pod) && !pod_is_mirror(&pod->base))
            text_addf(out, "    for the pod %s:  sudo troupe restore --only %s\n",
                      pod->metadata->name, pod->metadata->namespace_);
    }
}

void lost_node_advise(text_t *out, const Core__Node *node, const admin_list_t *pods) {
    text_t steps = {.arena = out->arena};
    add_taints(&steps, node);
    add_labels(&steps, node->metadata);
    add_bare_pods(&steps, node->metadata->name, pods);
    if (steps.len)
        text_addf(out,
                  "The deletion of %s also ends its labels, taints and pods without a controller. "
                  "For its successor:\n%s",
                  node->metadata->name, steps.at);
}

const char *lost_node_join_flags(arena_t *arena, const Core__Node *node) {
    const bool is_master = object_label(&node->base, MASTER_ROLE);
    bool takes_pods = true;
    for (size_t i = 0; node->spec && i < node->spec->n_taints; i++)
        takes_pods &= !streq(or_empty(node->spec->taints[i]->key), MASTER_ROLE);
    return arena_printf(arena, "--node %s%s%s", node->metadata->name, is_master ? " --master" : "",
                        is_master && takes_pods ? " --workload" : "");
}
