// troupectl - the command line: kubectl's verbs and flags, spoken over ZeroMQ.
#include "cli/troupectl/ctl.h"
#include "runtime/base/log.h"
#include "runtime/format/number.h"
#include <signal.h>

enum { LOG_FROM_VERBOSITY = 4 }; // -v: kubectl is silent below, too

typedef struct {
    const char *name, *usage, *summary, *options;
    verb_fn *run;
    const char *example; // lines, without indentation
} verb_t;

#define GET_OPTIONS                                                                          \
    "output selector field-selector all-namespaces watch watch-only no-headers show-labels " \
    "show-kind sort-by ignore-not-found filename recursive template subresource "            \
    "show-managed-fields raw kustomize"

static const verb_t verbs[] = {
    {"get", "TYPE[,TYPE…] [NAME…] | TYPE/NAME… | -f FILE", "show objects as a table, or as -o says",
     GET_OPTIONS, cmd_get,
     "troupectl get pods -o wide\ntroupectl get deploy,svc\ntroupectl get pods -l app=web -w\n"
     "troupectl get pod web -o jsonpath='{.status.podIP}'\ntroupectl get actors\n"
     "troupectl get --raw /api/v1/nodes"},
    {"describe", "TYPE [NAME…] | TYPE/NAME…", "show all about an object, its events too",
     "selector all-namespaces", cmd_describe, "troupectl describe pod web"},
    {"create",
     "-f FILE | namespace|deployment|configmap|serviceaccount NAME | secret generic NAME\n"
     "  | secret tls NAME --cert=FILE --key=FILE\n"
     "  | service clusterip|nodeport|loadbalancer|externalname NAME\n"
     "  | role|clusterrole|rolebinding|clusterrolebinding NAME | token SERVICE_ACCOUNT\n"
     "  | quota|priorityclass|poddisruptionbudget NAME\n"
     "  | job NAME --image=IMAGE|--from=cronjob/NAME [-- COMMAND…]\n"
     "  | cronjob NAME --image=IMAGE --schedule=SCHEDULE [-- COMMAND…]",
     "create objects from manifests or from options",
     "filename recursive kustomize output dry-run image replicas port from-literal from-file "
     "from-env-file cert "
     "type tcp node-port external-name verb resource resource-name non-resource-url role "
     "clusterrole user group serviceaccount duration audience from schedule restart hard scopes "
     "value description preemption-policy global-default selector min-available max-unavailable",
     cmd_create,
     "troupectl create -f pod.yaml\ntroupectl create deployment web --image=nginx "
     "--replicas=2\ntroupectl create namespace test\n"
     "troupectl create secret generic key --from-literal=user=app --from-file=password.txt\n"
     "troupectl create role reader --verb=get,list --resource=pods\n"
     "troupectl create rolebinding jane --role=reader --user=jane\ntroupectl create token default\n"
     "troupectl create job once --image=busybox -- date\n"
     "troupectl create cronjob nightly --image=busybox --schedule='0 3 * * *' -- date"},
    {"apply", "-f FILE", "create or change objects as manifests say",
     "filename recursive kustomize output dry-run server-side field-manager force-conflicts "
     "show-managed-fields",
     cmd_apply, "troupectl apply -f nginx.yaml\ntroupectl apply --server-side -f nginx.yaml"},
    {"kustomize", "[FOLDER]", "print the objects that a kustomization.yaml makes", "",
     cmd_kustomize, "troupectl kustomize overlays/test\ntroupectl apply -k overlays/test"},
    {"diff", "-f FILE", "show what `apply` would change", "filename recursive kustomize", cmd_diff,
     "troupectl diff -f nginx.yaml"},
    {"replace", "-f FILE", "replace objects by manifests",
     "filename recursive kustomize force grace-period timeout output dry-run", cmd_replace, NULL},
    {"delete", "TYPE NAME… | TYPE/NAME… | TYPE -l SELECTOR | TYPE --all | -f FILE",
     "delete objects",
     "filename recursive kustomize selector field-selector all all-namespaces grace-period "
     "force now cascade "
     "wait timeout ignore-not-found output dry-run",
     cmd_delete,
     "troupectl delete pod web\ntroupectl delete deploy,svc -l app=web\ntroupectl delete actor "
     "scheduler/m1"},
    {"run", "NAME --image=IMAGE [--replicas=N] [-i] [-t] [--rm] [-- ARGS…]",
     "run an image in a pod, or with --replicas in a deployment",
     "image port replicas labels restart env command image-pull-policy stdin tty attach rm "
     "quiet "
     "timeout output dry-run",
     cmd_run,
     "troupectl run nginx-deploy --image=nginx --port=80 --replicas=2\ntroupectl run box "
     "--image=busybox --restart=Never -- sleep 60\ntroupectl run -it --rm box --image=busybox "
     "--restart=Never -- sh"},
    {"expose", "TYPE NAME | TYPE/NAME | -f FILE",
     "create a service for the pods of a deployment, replica set, service or pod",
     "filename recursive name port target-port type protocol node-port selector labels output "
     "dry-run",
     cmd_expose, "troupectl expose deployment nginx-deploy --name=myweb --port=80 --type=NodePort"},
    {"scale", "TYPE NAME… --replicas=N | -f FILE --replicas=N", "change the number of pods",
     "filename recursive all selector replicas current-replicas output dry-run", cmd_scale,
     "troupectl scale deployment web --replicas=5"},
    {"autoscale", "TYPE NAME | TYPE/NAME | -f FILE --max=N [--min=N] [--cpu=N%]",
     "create an autoscaler for a deployment, replica set or stateful set",
     "filename recursive name min max cpu cpu-percent memory output dry-run", cmd_autoscale,
     "troupectl autoscale deployment web --min=2 --max=10 --cpu=70%"},
    {"rollout", "status|history|undo|restart|pause|resume TYPE [NAME…] | TYPE/NAME… | -f FILE",
     "show, undo, restart or pause updates of deployments",
     "filename recursive selector all-namespaces watch timeout revision to-revision output "
     "dry-run",
     cmd_rollout,
     "troupectl rollout status deployment/web\ntroupectl rollout restart deployment -l "
     "app=web"},
    {"logs", "POD | TYPE/NAME | -l SELECTOR [-c CONTAINER]", "print a container's output",
     "container all-containers selector follow previous timestamps prefix tail since since-time",
     cmd_logs,
     "troupectl logs -f web\ntroupectl logs web --previous\n"
     "troupectl logs -l app=web --all-containers --prefix"},
    {"exec", "POD [-c CONTAINER] -- COMMAND…", "run a command in a container",
     "container stdin tty", cmd_exec, "troupectl exec web -- ls /\ntroupectl exec -it web -- sh"},
    {"debug", "POD | node/NAME --image=IMAGE [-i] [-t] [--target=CONTAINER] [-- COMMAND…]",
     "run a container with tools in a pod, or a pod with the files of a node below /host",
     "image target container env image-pull-policy stdin tty attach quiet timeout output dry-run",
     cmd_debug,
     "troupectl debug web --image=busybox -it\n"
     "troupectl debug web --image=busybox --target=nginx -it -- sh\n"
     "troupectl debug node/n1 --image=busybox -it"},
    {"attach", "POD [-c CONTAINER]", "connect to the running process of a container",
     "container stdin tty", cmd_attach, "troupectl attach web\ntroupectl attach -it box"},
    {"cp", "FILE POD:PATH | POD:PATH FILE",
     "copy files from and to a container (its image needs tar)", "container", cmd_cp,
     "troupectl cp page.html web:/tmp/page.html\ntroupectl cp web:/var/log/app ./logs"},
    {"port-forward", "POD | TYPE/NAME [LOCAL:]PORT… [--address=ADDRESS]",
     "forward a local port to a pod", "address", cmd_port_forward,
     "troupectl port-forward web 8080:80\ntroupectl port-forward service/myweb 8080:80\n"
     "troupectl port-forward deployment/web :http"},
    {"label", "TYPE NAME… KEY=VALUE… KEY-… | -f FILE KEY=VALUE…", "change labels",
     "filename recursive overwrite all all-namespaces selector list output dry-run", cmd_label,
     "troupectl label node n1 disk=ssd\ntroupectl label pod web tier-"},
    {"annotate", "TYPE NAME… KEY=VALUE… KEY-… | -f FILE KEY=VALUE…", "change annotations",
     "filename recursive overwrite all all-namespaces selector list output dry-run", cmd_annotate,
     NULL},
    {"edit", "TYPE NAME | TYPE/NAME", "change an object in $EDITOR", "output", cmd_edit,
     "troupectl edit deployment web"},
    {"patch", "TYPE NAME… -p PATCH | -f FILE -p PATCH", "change fields of an object",
     "filename recursive patch type subresource output dry-run", cmd_patch,
     "troupectl patch deploy web -p '{\"spec\":{\"replicas\":3}}'"},
    {"set", "image TYPE NAME… CONTAINER=IMAGE… | image TYPE/NAME… CONTAINER=IMAGE…",
     "change the image of containers",
     "filename recursive all all-namespaces selector output dry-run", cmd_set,
     "troupectl set image deployment/web web=nginx:1.22\ntroupectl set image deployment --all "
     "'*=nginx:1.22'"},
    {"cordon", "NODE…", "start no new pods on a node", "selector dry-run", cmd_cordon, NULL},
    {"uncordon", "NODE…", "allow new pods on a node again", "selector dry-run", cmd_uncordon, NULL},
    {"drain", "NODE…", "cordon a node and evict its pods, for maintenance",
     "ignore-daemonsets delete-emptydir-data force grace-period timeout selector pod-selector "
     "dry-run",
     cmd_drain, "troupectl drain n1 --ignore-daemonsets"},
    {"taint", "node NODE… KEY=VALUE:EFFECT… KEY-…", "keep pods without a toleration off a node",
     "overwrite all selector output dry-run", cmd_taint,
     "troupectl taint node n1 disk=slow:NoSchedule\ntroupectl taint node n1 disk-"},
    {"events", "[--for=TYPE/NAME]", "list recent events, the newest last",
     "for types all-namespaces output no-headers", cmd_events,
     "troupectl events --types=Warning\ntroupectl events --for=pod/web"},
    {"top", "node [NAME] | pod [NAME]", "show CPU and memory in use",
     "selector all-namespaces containers sort-by no-headers", cmd_top,
     "troupectl top node\ntroupectl top pod -A --sort-by=memory\ntroupectl top pod web "
     "--containers"},
    {"wait", "TYPE NAME… --for=CONDITION | TYPE --all | -f FILE", "wait for a condition of objects",
     "for timeout filename recursive selector all all-namespaces", cmd_wait,
     "troupectl wait --for=condition=Ready pod/web --timeout=60s"},
    {"explain", "TYPE[.FIELD…]", "describe the fields of a kind", "recursive", cmd_explain,
     "troupectl explain pod.spec.containers"},
    {"api-resources", "", "list the kinds of objects",
     "api-group namespaced verbs no-headers output sort-by", cmd_api_resources,
     "troupectl api-resources --namespaced=false\ntroupectl api-resources --verbs=list,watch "
     "-o "
     "name"},
    {"api-versions", "", "list the versions of the API", "", cmd_api_versions, NULL},
    {"trace", "ID | --last", "show the path of an earlier request through the actors",
     "last perfetto", cmd_trace,
     "troupectl trace --last\ntroupectl trace --last --svg request.svg\n"
     "troupectl trace --last --perfetto trace.json"},
    {"explain-traffic",
     "FROM TO:PORT[/PROTOCOL]\n  FROM, TO: a pod as [NAMESPACE/]NAME, or an address",
     "name the network policies that allow or deny a connection", "", cmd_explain_traffic,
     "troupectl explain-traffic web shop/db:5432\ntroupectl explain-traffic web 192.0.2.53:53/udp"},
    {"refused-traffic", "[NODE…]", "list the connections that network policies have refused",
     "no-headers", cmd_refused_traffic, "troupectl refused-traffic"},
    {"actors", "move ROLE/NAME --to PROCESS|HOST",
     "move an actor to another process while the rest runs", "to", cmd_actors,
     "troupectl actors move scheduler/m1 --to own\ntroupectl actors move scheduler/m1 --to "
     "main"},
    {"chaos",
     "FAULT TARGET… | resume TARGET… | list | clear [ID…] | report NAME\n"
     "  FAULT: kill pause partition delay drop duplicate reorder skew disk-slow disk-full cpu\n"
     "         crash hang; with `troupe dev --containers`: stop power-off unplug\n"
     "  TARGET: scheduler  scheduler/m1  'kubelet/*'  process/main  node/n1  A:B (a link)\n"
     "          'pods/NAMESPACE/web-*' (one pod)  pods/NAMESPACE/app=web (all with that label)",
     "cause faults on purpose, for a limited time",
     "for probability delay jitter offset message object one-way force output", cmd_chaos,
     "troupectl chaos kill scheduler\ntroupectl chaos delay store --delay 50ms --for 30s\n"
     "troupectl chaos partition node/n1 --for 5s\ntroupectl chaos partition "
     "kubelet/n1:apiserver\n"
     "troupectl chaos pause pods/shop/app=web --for 5s\n"
     "troupectl chaos partition pods/shop/app=web:pods/shop/app=db\n"
     "troupectl chaos list"},
    {"ui", "[--port=PORT] | -f RECORDING",
     "open a live page of the cluster, or show a run of `troupe simulate --record`",
     "port no-browser filename", cmd_ui,
     "troupectl ui\ntroupectl ui --port=8001 --no-browser\ntroupectl ui -f seed-7.jsonl"},
    {"auth", "can-i VERB TYPE[/NAME] | can-i VERB /PATH | whoami | reconcile -f FILE",
     "show your user name and your rights; complete roles and bindings",
     "as as-group subresource all-namespaces quiet output filename recursive dry-run "
     "remove-extra-permissions remove-extra-subjects",
     cmd_auth,
     "troupectl auth can-i delete pods\ntroupectl auth can-i list secrets --as=jane\n"
     "troupectl auth whoami\ntroupectl auth reconcile -f roles.yaml"},
    {"completion", "bash | zsh", "print a completion script", "", cmd_completion,
     "source <(troupectl completion bash)"},
    {"config", "view | current-context | get-contexts | set-context --current --namespace=NAME",
     "show or set the default namespace", "current", cmd_config,
     "troupectl config set-context --current --namespace=test"},
    {"cluster-info", "[dump]",
     "show the addresses of the cluster and its services; or all that helps to find a fault",
     "all-namespaces", cmd_cluster_info, "troupectl cluster-info dump -A > state.txt"},
    {"plugin", "list", "list the programs troupectl-NAME in $PATH, which are verbs, too", "",
     cmd_plugin, NULL},
    {"options", "", "list the flags of every verb", "", cmd_options, NULL},
    {"version", "", "show the versions of client and server", "client short output", cmd_version,
     NULL},
};

static const verb_t *find_verb(const char *name) {
    for (size_t i = 0; i < LENGTH_OF(verbs); i++)
        if (streq(verbs[i].name, name)) return &verbs[i];
    return NULL;
}

static void print_flags(option_set_t set, FILE *out) {
    text_t lines = TEXT_HEAP;
    options_help_set(&lines, set);
    fputs(text_str(&lines), out);
    text_done(&lines);
}

static void print_help(FILE *out) {
    fprintf(out, "troupectl controls a Troupe cluster.\n\nUsage:\n  troupectl VERB [ARGUMENTS] "
                 "[FLAGS]\n\nVerbs:\n");
    for (size_t i = 0; i < LENGTH_OF(verbs); i++)
        fprintf(out, "  %-15s %s\n", verbs[i].name, verbs[i].summary);
    fprintf(out, "\nFlags of every verb:\n");
    print_flags((option_set_t){flags_common, NULL}, out);
    fprintf(out, "\n`troupectl VERB --help` shows flags and examples.\n");
}

int cmd_options(ctl_t *ctl) {
    printf("The following options can be passed to any command:\n\n");
    print_flags((option_set_t){flags_common, NULL}, stdout);
    return 0;
}

static void print_verb_help(const verb_t *verb, FILE *out) {
    fprintf(out, "%s\n\nUsage:\n  troupectl %s %s\n", verb->summary, verb->name, verb->usage);
    if (verb->example) {
        fprintf(out, "\nExamples:\n  ");
        for (const char *p = verb->example; *p; p++) {
            fputc(*p, out);
            if (*p == '\n') fputs("  ", out);
        }
        fputc('\n', out);
    }
    if (verb->options[0]) {
        fprintf(out, "\nFlags:\n");
        print_flags((option_set_t){flags_table, verb->options}, out);
    }
    fprintf(out, "\nFlags of every verb:\n");
    print_flags((option_set_t){flags_common, NULL}, out);
}

// bash and zsh ask the program itself what may come next.
int cmd_completion(ctl_t *ctl) {
    const char *shell = ctl->words.len == 1 ? ctl->words.at[0] : "";
    text_t names = TEXT_HEAP;
    for (size_t i = 0; i < LENGTH_OF(verbs); i++)
        text_addf(&names, "%s%s", i ? " " : "", verbs[i].name);
    bool zsh = streq(shell, "zsh");
    if (!zsh && !streq(shell, "bash")) {
        text_done(&names);
        return refuse("want \"bash\" or \"zsh\": troupectl completion bash");
    }
    if (zsh) printf("#compdef troupectl\nautoload -U +X bashcompinit && bashcompinit\n");
    printf("_troupectl() {\n"
           "    local cur=${COMP_WORDS[COMP_CWORD]} verb=${COMP_WORDS[1]} words\n"
           "    if [ \"$COMP_CWORD\" -eq 1 ]; then words=\"%s\"\n"
           "    elif [[ $cur == -* ]]; then words=$(troupectl __complete flags \"$verb\" "
           "2>/dev/null)\n"
           "    else words=$(troupectl __complete words \"${COMP_WORDS[@]:1:COMP_CWORD-1}\" "
           "2>/dev/null); fi\n"
           "    COMPREPLY=($(compgen -W \"$words\" -- \"$cur\"))\n"
           "}\n"
           "complete -o default -F _troupectl troupectl\n",
           text_str(&names));
    text_done(&names);
    return 0;
}

static int complete_flags(const char *name) {
    const verb_t *verb = find_verb(name);
    const option_set_t sets[] = {{flags_table, verb ? verb->options : ""}, {flags_common, NULL}};
    const option_t *option;
    for (size_t i = 0; i < LENGTH_OF(sets); i++)
        for (size_t at = 0; (option = options_next(sets[i], &at));) printf("--%s\n", option->name);
    return 0;
}

// After a verb come types; after a type, the names of what is there.
static int complete_words(ctl_t *ctl, int argc, char **argv) {
    const kind_t *k;
    bool names_pods = argc >= 1 && (streq(argv[0], "logs") || streq(argv[0], "exec") ||
                                    streq(argv[0], "attach") || streq(argv[0], "port-forward"));
    if (argc <= 1 && !names_pods) {
        for (size_t i = 0; (k = kind_at(i)); i++)
            if (!k->stored_as) printf("%s\n", k->plural);
        return 0;
    }
    k = kind_by_typed_name(names_pods ? "pods" : argv[1]);
    ctl->o.request_timeout = "2s";
    objects_t found;
    failure_t failure;
    if (!k || ctl_list(ctl, k, ctl_namespace_of(ctl, k), NULL, NULL, &found, &failure))
        return EXIT_FAILED;
    for (size_t i = 0; i < found.len; i++) printf("%s\n", object_meta_read(found.at[i])->name);
    return 0;
}

static int finish(ctl_t *ctl, int code) {
    if (!code) ctl_learn_masters(ctl);
    client_destroy(&ctl->client);
    scheme_unref(&ctl->scheme);
    flags_done(&ctl->o);
    vec_done(&ctl->words);
    vec_done(&ctl->rest);
    vec_done(&ctl->warnings);
    arena_done(&ctl->arena);
    return code;
}

// Is this word a flag whose value is the next word?
static bool takes_value(const char *word) {
    for (const option_t *o = flags_common; o->name; o++) {
        if (o->type == OPTION_FLAG) continue;
        if (has_prefix(word, "--") ? streq(word + 2, o->name)
                                   : word[1] == o->letter && o->letter && !word[2])
            return true;
    }
    return false;
}

int main(int argc, char **argv) {
    signal(SIGPIPE, SIG_IGN);
    if (!getenv("TROUPE_LOG"))
        log_set_level(LOG_LEVEL_ERROR); // people want answers, not the links' diary
    setvbuf(stdout, NULL, _IOLBF, 0);
    ctl_t ctl = {0};
    if (argc < 2 || streq(argv[1], "--help") || streq(argv[1], "-h") || streq(argv[1], "help")) {
        const verb_t *verb = argc > 2 ? find_verb(argv[2]) : NULL;
        if (verb)
            print_verb_help(verb, stdout);
        else
            print_help(stdout);
        return 0;
    }
    if (streq(argv[1], "__complete") && argc > 3 && streq(argv[2], "flags"))
        return complete_flags(argv[3]);
    if (streq(argv[1], "__complete") && argc > 2)
        return finish(&ctl, complete_words(&ctl, argc - 3, argv + 3));
    // Flags of every verb may stand before it: troupectl --trace get pods, troupectl -n test get
    // pods.
    int at = 1;
    while (at < argc && argv[at][0] == '-') at += takes_value(argv[at]) ? 2 : 1;
    const verb_t *verb = at < argc ? find_verb(argv[at]) : NULL;
    if (!verb && at < argc && plugin_run(argv + at)) return EXIT_FAILED;
    if (!verb)
        return refuse("unknown command \"%s\" for \"troupectl\"; `troupectl --help` lists them",
                      at < argc ? argv[at] : argv[1]);
    for (int i = at; i > 1; i--) argv[i] = argv[i - 1]; // the verb steps out of the row
    ctl.verb = verb->name;
    ctl.o.watch = verb->run == cmd_rollout; // unless --watch=false
    why_t why;
    const option_set_t sets[] = {{flags_table, verb->options}, {flags_common, NULL}};
    err_t err = options_read(sets, LENGTH_OF(sets), argc - 2, (const char *const *)argv + 2, &ctl.o,
                             &ctl.words, &ctl.rest, &why);
    if (err)
        return finish(&ctl,
                      refuse("%s\nSee 'troupectl %s --help' for usage.", why.text, verb->name));
    ctl.o.saved_namespace = config_namespace(&ctl.arena);
    if (ctl.o.kustomize) vec_push(&ctl.o.filenames, ctl.o.kustomize);
    const char *dry = ctl.o.dry_run;
    if (dry && !streq(dry, "none") && !streq(dry, "server") && !streq(dry, "client"))
        return finish(&ctl, refuse("invalid dry-run value (%s). Must be \"none\", \"server\", or "
                                   "\"client\".",
                                   dry));
    if (ctl.o.help) {
        print_verb_help(verb, stdout);
        return finish(&ctl, 0);
    }
    int64_t level;
    if (ctl.o.verbosity && number_parse(ctl.o.verbosity, LOG_FROM_VERBOSITY, INT32_MAX, &level))
        log_set_level(LOG_LEVEL_INFO);
    int code = verb->run(&ctl);
    if ((ctl.o.trace || ctl.o.svg) && ctl.client && verb->run != cmd_trace) {
        int traced = cmd_trace(&ctl);
        if (!code) code = traced;
    }
    return finish(&ctl, code);
}
