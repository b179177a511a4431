// debug: a container with tools in a pod that runs, or a pod on a node with the node's files.
#include "cli/troupectl/make/make.h"
#include "cli/troupectl/session.h"
#include "runtime/api/patch/patch.h"
#include "runtime/format/json_writer.h"
#include <sys/random.h>

static const kind_t *pods(void) { return kind_find("", "v1", "Pod"); }

// "debugger-x7k2p"
static const char *debugger_name(ctl_t *ctl) {
    static const char letters[] = "bcdfghjklmnpqrstvwxz2456789";
    enum { LETTERS = 5 };
    uint8_t random[LETTERS];
    char suffix[LETTERS + 1] = "";
    if (getrandom(random, sizeof random, 0) != sizeof random) memset(random, 0, sizeof random);
    for (int i = 0; i < LETTERS; i++) suffix[i] = letters[random[i] % (sizeof letters - 1)];
    return arena_printf(&ctl->arena, "debugger-%s", suffix);
}

static int finish(ctl_t *ctl, const char *pod, const char *container, ProtobufCMessage *obj) {
    bool attaches = ctl->o.stdin_ || ctl->o.attach;
    if (ctl->o.output) return print_done(ctl, pods(), obj, "debugged");
    return attaches && !ctl_is_dry(ctl) ? session_run(ctl, pod, container, true) : 0;
}

// ---- in a pod -----------------------------------------------------------------------------------
// The container as `run` would make it, as an ephemeral one.
static const char *container_patch(ctl_t *ctl, const Core__Container *container) {
    text_t out = {.arena = &ctl->arena};
    json_addf(&out, "{'spec':{'ephemeralContainers':[");
    json_write_msg(&container->base, &out);
    out.len--; // its closing brace
    if (ctl->o.target) json_addf(&out, ",'targetContainerName':'%s'", ctl->o.target);
    text_add(&out, "}]}}");
    return text_str(&out);
}

static int debug_pod(ctl_t *ctl, Core__Container *container) {
    const char *pod = ctl_pod_argument(ctl);
    if (!pod) return EXIT_FAILED;
    container->name = ctl->o.container ? ctl->o.container : debugger_name(ctl);
    if (!ctl->o.container && !ctl->o.quiet)
        fprintf(stderr, "Defaulting debug container name to %s.\n", container->name);
    ProtobufCMessage *changed;
    failure_t failure;
    ctl->o.subresource = "ephemeralcontainers";
    if (ctl_patch(ctl, pods(), ctl_namespace(ctl), pod, API__PATCH__TYPE__STRATEGIC,
                  bytes_of_str(container_patch(ctl, container)), NULL, &changed, &failure))
        return refuse_failure(&failure);
    return finish(ctl, pod, container->name, changed);
}

// ---- on a node ----------------------------------------------------------------------------------
static int debug_node(ctl_t *ctl, const char *node, Core__Pod *pod) {
    text_t patch = {.arena = &ctl->arena};
    json_addf(&patch, "{'spec':{'nodeName':'%s'", node);
    json_addf(&patch, ",'hostNetwork':true,'hostPID':true,'hostIPC':true,'restartPolicy':'Never',"
                      "'tolerations':[{'operator':'Exists'}],"
                      "'volumes':[{'name':'host-root','hostPath':{'path':'/'}}],"
                      "'containers':[{'name':'debugger','volumeMounts':[{'name':'host-root',"
                      "'mountPath':'/host'}]}]}}");
    ProtobufCMessage *whole, *made;
    why_t why;
    failure_t failure;
    if (patch_strategic(&ctl->arena, pods(), &pod->base, bytes_of_str(text_str(&patch)),
                        PATCH_WORDS_WITH_FIELD, &whole, &why))
        return refuse("%s", why.text);
    if (ctl_create(ctl, pods(), ctl_namespace(ctl), whole, &made, &failure))
        return refuse_failure(&failure);
    const char *name = object_meta_read(made)->name;
    if (!ctl->o.quiet)
        fprintf(stderr, "Creating debugging pod %s with container debugger on node %s.\n", name,
                node);
    return finish(ctl, name, NULL, made);
}

int cmd_debug(ctl_t *ctl) {
    if (ctl->words.len != 1)
        return refuse("want: troupectl debug POD --image=IMAGE [-it] [-- COMMAND…]");
    const char *word = ctl->words.at[0], *slash = strchr(word, '/');
    bool is_node = slash && ctl_kind(ctl, arena_strndup(&ctl->arena, word,
                                                        (size_t)(slash - word))) == &node_kind;
    ctl->o.tty = ctl_wants_terminal(ctl);
    ctl->o.command = true; // what stands behind -- replaces the image's own command
    why_t why;
    const char *name = is_node
                           ? arena_printf(&ctl->arena, "node-%s-%s", slash + 1, debugger_name(ctl))
                           : "debugger";
    Core__Pod *pod = make_pod(&ctl->arena, name, &ctl->o, &ctl->rest, &why);
    if (!pod) return refuse("%s", why.text);
    Core__Container *container = pod->spec->containers[0];
    container->name = "debugger";
    return is_node ? debug_node(ctl, slash + 1, pod) : debug_pod(ctl, container);
}
