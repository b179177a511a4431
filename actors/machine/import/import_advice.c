#include "actors/machine/import/import_advice.h"
#include "actors/machine/import/import_settings.h"
#include "runtime/linux/program.h"

static bool is_in_list(const char *list, const char *name) {
    for (const char *at = list; (at = strstr(at, name)); at++)
        if ((at == list || at[-1] == ',') && (!at[strlen(name)] || at[strlen(name)] == ','))
            return true;
    return false;
}

// Returns true if the certificate of one of the masters will have this name.
static bool is_served_name(const import_plan_t *plan, const char *name) {
    const import_object_t *api =
        import_objects_find(&plan->all, "Service", "default", "kubernetes");
    bool is_served =
        import_name_is(name, "localhost 127.0.0.1 ::1 kubernetes kubernetes.default*") ||
        is_in_list(import_text_at(plan->own, "certSANs"), name) ||
        (api && streq(name, import_text_at(api->tree, "spec.clusterIP")));
    for (const import_object_t *o = plan->all.at; o < plan->all.at + plan->all.len; o++)
        is_served |= import_object_is(o, "Node") &&
                     (streq(name, o->name) || streq(name, import_node_address(o)));
    return is_served;
}

// k3s keeps each name that its certificate has ever had. Older versions took them from any client.
static void note_certificate_names(import_plan_t *plan) {
    const import_object_t *secret =
        import_objects_find(&plan->all, "Secret", "kube-system", "k3s-serving");
    text_t names = {.arena = plan->all.arena};
    for (const node_t *n = secret ? import_first_at(secret->tree, "metadata.annotations") : NULL; n;
         n = n->next)
        if (has_prefix(n->key, "listener.cattle.io/cn-") && n->type == NODE_STRING && *n->text &&
            !is_served_name(plan, n->text))
            text_addf(&names, " %s", n->text);
    if (names.len)
        import_note_about(&plan->all, "the API's certificate", IMPORT_CHANGES,
                          "if clients use one of these names, add it to certSANs on each master:%s",
                          names.at);
}

static void note_network_needs(import_plan_t *plan) {
    CLEANUP(free_charp) char *wg = program_find("wg");
    if (streq(import_text_at(plan->cluster, "podNetwork"), "wireguard"))
        import_note_about(&plan->all, "WireGuard", wg ? IMPORT_CHANGES : IMPORT_LOST,
                          "each machine needs the program wg%s. Install wireguard-tools before you "
                          "stop the old cluster; the single file has it",
                          wg ? "" : ", which this one lacks");
}

void import_advise(import_plan_t *plan) {
    note_certificate_names(plan);
    note_network_needs(plan);
}
