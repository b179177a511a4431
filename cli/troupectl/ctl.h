// ctl - what every verb of troupectl works with: its flags, the connection (made on first use),
// one arena for the command's life, and the common ways to ask, refuse and print.
#pragma once
#include "actors/shared/command/client.h"
#include "cli/troupectl/flags.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/print/table.h"
#include "runtime/api/scheme.h"
#include "runtime/base/vec.h"

typedef struct {
    const char *verb; // "get"
    flags_t o;
    words_t words, rest; // arguments before and behind "--"
    arena_t arena;       // cleared at the end of the command
    client_t *client;
    table_state_t *watch_table; // of get -w; NULL: each table is whole
    size_t documents_printed;   // in YAML, "---" stands between them
    VEC(const char *) warnings; // of the server, each printed once
    const scheme_t *scheme;     // custom kinds that a server told of; NULL: not asked yet
    bool writes_back; // the verb sends objects again, so reading one with unknown fields fails
} ctl_t;

// A verb: a row in the table of main.c, a file cmd_x.c with its function. Returns the exit code.
typedef int verb_fn(ctl_t *ctl);
verb_fn cmd_get, cmd_create, cmd_apply, cmd_replace, cmd_delete, cmd_describe, cmd_logs, cmd_exec,
    cmd_attach, cmd_run, cmd_expose, cmd_scale, cmd_rollout, cmd_label, cmd_annotate, cmd_edit,
    cmd_patch, cmd_explain, cmd_api_resources, cmd_api_versions, cmd_version, cmd_wait, cmd_trace,
    cmd_completion, cmd_cordon, cmd_uncordon, cmd_drain, cmd_taint, cmd_set, cmd_port_forward,
    cmd_events, cmd_autoscale, cmd_diff, cmd_cp, cmd_cluster_info, cmd_options, cmd_config, cmd_top,
    cmd_auth, cmd_debug, cmd_kustomize, cmd_plugin;
int create_token(ctl_t *ctl); // of `create`
// Becomes the program troupectl-NAME of $PATH, if there is one. argv: its name and arguments.
bool plugin_run(char **argv);
int get_raw(ctl_t *ctl);
int auth_reconcile(ctl_t *ctl);
verb_fn cmd_actors, cmd_chaos, cmd_dead_letters, cmd_explain_traffic, cmd_refused_traffic, cmd_ui;

enum { EXIT_FAILED = 1, EXIT_USAGE = 1 }; // kubectl's: 1 for every refusal

// ---- saying no ---------------------------------------------------------------------------------
int refuse(const char *fmt, ...) PRINTF_LIKE(1, 2); // "error: …"; returns EXIT_FAILED
int refuse_failure(const failure_t *failure);       // "Error from server (NotFound): …"
int refuse_file_failure(const char *file, const failure_t *failure);

// ---- asking ------------------------------------------------------------------------------------
// The connection; on failure it has said why and returns NULL.
client_t *ctl_client(ctl_t *ctl);
err_t ctl_connect(ctl_t *ctl, why_t *why) MUST_USE; // The same, but it prints nothing.
bool ctl_is_dry(const ctl_t *ctl);          // --dry-run
const char *ctl_dry_note(const ctl_t *ctl); // " (dry run)", " (server dry run)" or ""
// --namespace, else what `config set-context` saved, else "default".
const char *ctl_namespace(const ctl_t *ctl);
const char *config_namespace(arena_t *arena);  // the saved one; NULL: none
const char *ctl_socket(const ctl_t *ctl);      // --socket, else $TROUPE_SOCKET, else the usual one
const char *ctl_config_file(const ctl_t *ctl); // a file of `troupe user`; NULL: none
void ctl_learn_masters(ctl_t *ctl);            // masters.c
// "" for kinds without a namespace.
const char *ctl_namespace_of(const ctl_t *ctl, const kind_t *k);
// All kinds: asks the server for the custom ones, once. Without an answer: the compiled ones.
const scheme_t *ctl_scheme(ctl_t *ctl);
// As a person types it; the server is asked only when a custom kind may be meant. NULL: none.
const kind_t *ctl_kind(ctl_t *ctl, const char *typed);
// A whole file, up to the size that an object may have; it may hold NULs. The arena's.
err_t ctl_read_file(ctl_t *ctl, const char *path, bytes_t *ret, why_t *why) MUST_USE;
void resource_fill(Api__Resource *ret_resource, const kind_t *k, const char *ns, const char *name);

const char *ctl_manager(ctl_t *ctl); // who owns the fields that this command changes
// Each returns ERR_OK or fills ret_failure; objects are unpacked into ctl->arena.
err_t ctl_ask(ctl_t *ctl, const ProtobufCMessage *request,
              const ProtobufCMessageDescriptor *reply_type, void **ret_reply,
              failure_t *ret_failure) MUST_USE;
// A subresource, or with NULL the object; its kind may be another, as Scale is.
err_t ctl_get_part(ctl_t *ctl, const char *subresource, const kind_t **k, const char *ns,
                   const char *name, ProtobufCMessage **ret_obj, failure_t *ret_failure) MUST_USE;
err_t ctl_get(ctl_t *ctl, const kind_t *k, const char *ns, const char *name,
              ProtobufCMessage **ret_obj, failure_t *ret_failure) MUST_USE;
typedef struct {
    ProtobufCMessage **at;
    size_t len;
    int64_t revision;
    const char *continue_; // of one page: asks for the next; "": there is none
    int64_t remaining;     // objects behind the page; 0: none, or not known
} objects_t;
// One page of the list that `list` asks for; its resource is filled in here.
err_t ctl_list_page(ctl_t *ctl, const kind_t *k, const char *ns, Api__List *list,
                    objects_t *ret_objects, failure_t *ret_failure) MUST_USE;
// Whole list, page by page. selectors may be NULL.
err_t ctl_list(ctl_t *ctl, const kind_t *k, const char *ns, const char *label_selector,
               const char *field_selector, objects_t *ret_objects, failure_t *ret_failure) MUST_USE;
// With --dry-run=client the object itself comes back, and no server is asked.
err_t ctl_create(ctl_t *ctl, const kind_t *k, const char *ns, ProtobufCMessage *obj,
                 ProtobufCMessage **ret_obj, failure_t *ret_failure) MUST_USE;
err_t ctl_update(ctl_t *ctl, const kind_t *k, const char *ns, ProtobufCMessage *obj,
                 const char *subresource, ProtobufCMessage **ret_obj,
                 failure_t *ret_failure) MUST_USE;
err_t ctl_patch(ctl_t *ctl, const kind_t *k, const char *ns, const char *name,
                Api__Patch__Type type, bytes_t patch, Api__Reply **ret_reply,
                ProtobufCMessage **ret_obj, failure_t *ret_failure) MUST_USE;
ProtobufCMessage *ctl_unpack(ctl_t *ctl, const kind_t *k, const Api__Object *object,
                             failure_t *ret_failure);
// Call `changed` with each event after `revision` until it returns false, the deadline passes
// (ERR_TIMEOUT; timeout_ms 0: none) or the stream fails. `obj` lives for the call.
typedef bool watch_fn(void *arg, Api__WatchEvent__Type type, ProtobufCMessage *obj,
                      int64_t revision);
err_t ctl_watch(ctl_t *ctl, const kind_t *k, const char *ns, const char *label_selector,
                const char *field_selector, int64_t revision, int64_t timeout_ms, watch_fn *changed,
                void *arg, failure_t *ret_failure) MUST_USE;

// ---- arguments ---------------------------------------------------------------------------------
typedef struct {
    const kind_t *kind;
    const char *name; // NULL: all of the kind
    const char *ns;   // "" for kinds without a namespace, and for all namespaces
} target_t;
typedef struct {
    target_t *at;
    size_t len;
    size_t kinds;
} targets_t;
// "TYPE NAME…", "TYPE/NAME…", "TYPE,TYPE", "all". Says why and returns false when it cannot be
// read.
bool targets_parse(ctl_t *ctl, size_t first_word, targets_t *ret_targets);
// The objects of -f. Reports what cannot be read and returns false then; the others are there.
bool targets_from_files(ctl_t *ctl, targets_t *ret_targets);
// Called for one object as it is now; returns an exit code.
typedef int object_fn(ctl_t *ctl, const target_t *target, ProtobufCMessage *obj, void *arg);
// Calls `fn` for every object that the words, -f, -l or --all name. A failure is reported and the
// others are still handled. Returns the first exit code that is not 0. ret_count (may be NULL):
// how many there were; without it "No resources found" is printed for none.
int ctl_each(ctl_t *ctl, size_t first_word, object_fn *fn, void *arg, size_t *ret_count);
// Exactly one object; `what` is for the message.
bool target_parse_one(ctl_t *ctl, size_t first_word, target_t *ret_target);
// The pod that "POD" or "TYPE/NAME" (a deployment, replica set, service) stands for: of several the
// first that is ready. Says why and returns NULL.
const char *ctl_pod_argument(ctl_t *ctl);
// -c, else the pod's default container, with a note on standard error when there are others. Says
// why and returns NULL.
const char *ctl_container(ctl_t *ctl, const char *pod);
bool parse_duration_ms(const char *text, int64_t *ret_ms); // "5s", "1m30s", "0", "2h"

// ---- sessions ----------------------------------------------------------------------------------
bool ctl_wants_terminal(const ctl_t *ctl); // -t; without a terminal says so, and is false
// Joins our standard streams with what `request` opens in a pod, until either ends or somebody
// interrupts. Returns the exit code: the command's own, or 128 + a signal's number. Quiet: why it
// failed is not said. *ret_printed (may be NULL) becomes true when there was any output.
int ctl_join(ctl_t *ctl, const Api__PodExec *request, bool is_quiet, bool *ret_printed);
// Deletes one object as the flags say and waits until it is gone.
int ctl_delete(ctl_t *ctl, const kind_t *k, const char *ns, const char *name);
// Waits until this very object is gone. 0: no limit.
int ctl_wait_gone(ctl_t *ctl, const kind_t *k, const ProtobufCMessage *obj, int64_t timeout_ms);

// ---- manifests ---------------------------------------------------------------------------------
typedef struct {
    const kind_t *kind;
    ProtobufCMessage *obj;
    const char *ns, *file;
    bytes_t json;
    int line;
} wanted_t;
typedef VEC(wanted_t) wanteds_t;
// All objects of all -f, in order. Reports what cannot be read and returns false then; the objects
// around it are in ret_wanteds all the same. With --namespace and another one in the object: an
// error, as kubectl has it.
bool manifests_load(ctl_t *ctl, wanteds_t *ret_wanteds);

// The objects that the kustomization.yaml of a folder makes, as YAML. False: said why.
bool kustomize_text(ctl_t *ctl, const char *folder, text_t *ret_yaml);

// ---- printing ----------------------------------------------------------------------------------
// "pod/x", "deployment.apps/x".
const char *object_ref(ctl_t *ctl, const kind_t *k, const char *name);
// One or many objects as -o says; `list` says whether a List is wanted even for one.
int print_objects(ctl_t *ctl, const kind_t *k, ProtobufCMessage *const *objs, size_t len,
                  bool list);
// The same for objects of several kinds; not as a table.
int print_mixed(ctl_t *ctl, const typed_object_t *objs, size_t len, bool list);
bool output_is_table(const ctl_t *ctl);
// "pod/x created", or what -o asks for instead.
int print_done(ctl_t *ctl, const kind_t *k, ProtobufCMessage *obj, const char *done);
