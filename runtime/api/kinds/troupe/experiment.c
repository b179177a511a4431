// experiment - Experiment: faults set on the cluster on a schedule.
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/api/helpers/troupe/run_once.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/message/msg.h"
#include "runtime/format/duration.h"
#include "runtime/format/ip.h"
#include "troupe/experiments.pb-c.h"

// ---- defaults and validation --------------------------------------------------------------------
enum { EXPERIMENT_FAULTS_MAX = 32, EXPERIMENT_CHECKS_MAX = 32, EXPERIMENT_TARGETS_MAX = 16 };

#define DURATION_MAX_S (24 * 3600LL)

static void fill_text(const char **field, const char *value) {
    if (is_empty(*field)) *field = value;
}

static void experiment_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Experiments__Experiment *x = (Experiments__Experiment *)obj;
    meta_defaults(arena, obj);
    if (!x->spec)
        x->spec =
            MSG_NEW(arena, Experiments__ExperimentSpec, experiments__experiment_spec__descriptor);
    fill_text(&x->spec->duration, "30s");
    fill_text(&x->spec->recoverytimeout, "30s");
    if (!x->spec->has_seed) x->spec->has_seed = true, x->spec->seed = 1;
    for (size_t i = 0; i < x->spec->n_faults; i++) {
        Experiments__ExperimentFault *f = x->spec->faults[i];
        fill_text(&f->at, "0s");
        if (is_empty(f->name)) f->name = or_empty(f->action);
    }
}

static void check_duration(field_errors_t *e, const path_t *path, const char *text, bool positive) {
    int64_t nanos;
    if (is_empty(text)) return;
    if (duration_parse(text, strlen(text), &nanos))
        tell_invalid(e, path, text, "must be a duration such as 500ms, 5s or 1m");
    else if (nanos < 0 || (positive && nanos == 0) || nanos / 1000000000 > DURATION_MAX_S)
        tell_invalid(e, path, text,
                     positive ? "must be above 0 and at most 24h"
                              : "must not be negative, and at most 24h");
}

static void check_pod_targets(field_errors_t *e, const path_t *path,
                              const Experiments__ExperimentFault *f) {
    for (size_t i = 0; i < f->n_targets; i++) {
        const char *target = f->targets[i];
        experiment_target_t pods;
        why_t why;
        const bool is_of_pods = has_prefix(target, EXPERIMENT_PODS);
        if (is_of_pods != has_prefix(f->targets[0], EXPERIMENT_PODS))
            tell_invalid(e, PATH_AT(path, i), target, "pods need a fault of their own");
        else if (is_of_pods &&
                 experiment_read_pods(e->arena, target, or_empty(f->action), &pods, &why))
            tell_invalid(e, PATH_AT(path, i), target, arena_strdup(e->arena, why.text));
    }
}

static void check_fault(field_errors_t *e, const path_t *path,
                        const Experiments__ExperimentFault *f) {
    static const char *const actions[] = {"cpu",       "crash",     "delay",     "disk-full",
                                          "disk-slow", "drop",      "duplicate", "hang",
                                          "kill",      "partition", "pause",     "power-off",
                                          "reorder",   "skew",      "stop",      "unplug",
                                          NULL};
    check_enum(e, PATH(path, "action"), f->action, actions);
    if (!f->n_targets) tell_required(e, PATH(path, "targets"), "");
    if (f->n_targets > EXPERIMENT_TARGETS_MAX)
        tell_too_many(e, PATH(path, "targets"), f->n_targets, EXPERIMENT_TARGETS_MAX);
    check_pod_targets(e, PATH(path, "targets"), f);
    check_duration(e, PATH(path, "at"), f->at, false);
    check_duration(e, PATH(path, "every"), f->every, true);
    check_duration(e, PATH(path, "for"), f->for_, true);
    check_duration(e, PATH(path, "delay"), f->delay, true);
    check_duration(e, PATH(path, "jitter"), f->jitter, false);
    if (f->has_probability && !(f->probability > 0 && f->probability <= 1))
        tell_invalid_raw(e, PATH(path, "probability"), arena_printf(e->arena, "%g", f->probability),
                         "must be above 0 and at most 1");
}

static void check_address(field_errors_t *e, const path_t *path, const char *text) {
    experiment_address_t address;
    why_t why;
    if (experiment_read_address(e->arena, text, &address, &why))
        tell_invalid(e, path, text, arena_strdup(e->arena, why.text));
    else if (!ip_parse(address.url.host).family)
        tell_invalid(e, path, text, "must have an IP address or localhost; put a name into `host`");
}

static void check_demands(field_errors_t *e, const path_t *path,
                          const Experiments__ExperimentCheck *c) {
    check_duration(e, PATH(path, "maxGap"), c->maxgap, false);
    if (c->has_minavailability && !(c->minavailability >= 0 && c->minavailability <= 100))
        tell_invalid_raw(e, PATH(path, "minAvailability"),
                         arena_printf(e->arena, "%g", c->minavailability), "must be 0 to 100");
    if (!streq(or_empty(c->type), "HTTP") &&
        (experiment_has_demands(c) || !is_empty(c->host)))
        tell_forbidden(e, path, "host, minAvailability and maxGap are for the type HTTP");
}

// Earlier releases have stored any address, and those objects must stay writable.
static void check_check(field_errors_t *e, const path_t *path,
                        const Experiments__ExperimentCheck *c, bool is_new) {
    static const char *const types[] = {"API", "HTTP", "Replicas", NULL};
    check_enum(e, PATH(path, "type"), c->type, types);
    if (streq(or_empty(c->type), "HTTP") && is_empty(c->address))
        tell_required(e, PATH(path, "address"), "the ADDRESS:PORT that must answer");
    else if (streq(or_empty(c->type), "HTTP") && is_new)
        check_address(e, PATH(path, "address"), c->address);
    check_demands(e, path, c);
    if (streq(or_empty(c->type), "Replicas") && is_empty(c->name))
        tell_required(e, PATH(path, "name"), "the Deployment, StatefulSet or DaemonSet");
}

static void experiment_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    const Experiments__ExperimentSpec *spec = ((const Experiments__Experiment *)obj)->spec;
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!old && run_once_is_copy(obj))
        tell_forbidden(e, PATH(PATH(ROOT, "metadata"), "annotations"), RUN_ONCE_COPY_MESSAGE);
    const path_t *path = PATH(ROOT, "spec");
    check_duration(e, PATH(path, "duration"), spec->duration, true);
    check_duration(e, PATH(path, "recoveryTimeout"), spec->recoverytimeout, true);
    if (spec->has_abortaftererrors)
        check_not_negative(e, PATH(path, "abortAfterErrors"), spec->abortaftererrors);
    check_duration(e, PATH(path, "abortAfterUnsteady"), spec->abortafterunsteady, true);
    if (spec->n_faults > EXPERIMENT_FAULTS_MAX)
        tell_too_many(e, PATH(path, "faults"), spec->n_faults, EXPERIMENT_FAULTS_MAX);
    for (size_t i = 0; i < spec->n_faults; i++)
        check_fault(e, PATH_AT(PATH(path, "faults"), i), spec->faults[i]);
    if (spec->n_steadystate > EXPERIMENT_CHECKS_MAX)
        tell_too_many(e, PATH(path, "steadyState"), spec->n_steadystate, EXPERIMENT_CHECKS_MAX);
    for (size_t i = 0; i < spec->n_steadystate; i++)
        check_check(e, PATH_AT(PATH(path, "steadyState"), i), spec->steadystate[i], !old);
}

static void experiment_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                            warnings_t *warnings) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *excess =
        experiment_check_strikes(&arena, ((const Experiments__Experiment *)obj)->spec);
    if (excess) warnings_add(warnings, "spec.faults: the experiment will fail: %s", excess);
}

// ---- preparation --------------------------------------------------------------------------------
// A status belongs to one spec, and the chaos actor runs each Experiment whose status is not
// Completed. So only a request that brings a new spec removes a status; an upgrade never does.
static void reset_status(arena_t *arena, ProtobufCMessage *obj) {
    ((Experiments__Experiment *)obj)->status =
        MSG_NEW(arena, Experiments__ExperimentStatus, experiments__experiment_status__descriptor);
}

// A status with a generation and no stamp is that of a copy which the user wants to run. One
// without a generation may come from the backup of an older release, and stays.
static void experiment_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    const Experiments__ExperimentStatus *status = ((Experiments__Experiment *)obj)->status;
    counted_prepare_create(arena, obj);
    if (status && status->has_observedgeneration && !object_annotation(obj, RUN_ONCE_ANNOTATION))
        reset_status(arena, obj);
    run_once_stamp(arena, obj, NULL);
}

static void experiment_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                      const ProtobufCMessage *old) {
    ProtobufCMessage *before = msg_dup(arena, old);
    experiment_defaults(arena, before); // a new default is no change
    keep_status(arena, obj, old);
    if (!same_field(obj, before, "spec")) {
        raise_generation(obj, old);
        reset_status(arena, obj);
    }
    run_once_stamp(arena, obj, old);
}

static void experiment_prepare_status(arena_t *arena, ProtobufCMessage *obj,
                                      const ProtobufCMessage *old) {
    Experiments__Experiment *x = (Experiments__Experiment *)obj;
    keep_spec(arena, obj, old);
    if (x->status && x->status->has_observedgeneration &&
        x->status->observedgeneration != x->metadata->generation)
        keep_status(arena, obj, old);
    run_once_stamp(arena, obj, old);
}

// ---- columns ------------------------------------------------------------------------------------
CELL(experiment_phase, Experiments__Experiment) {
    return o->status && !is_empty(o->status->phase) ? o->status->phase : "Pending";
}
CELL(experiment_verdict, Experiments__Experiment) { return o->status ? o->status->verdict : NULL; }
CELL(experiment_faults, Experiments__Experiment) {
    return cell_number(a, o->status ? (int64_t)o->status->n_faults : 0);
}
CELL(experiment_availability, Experiments__Experiment) {
    return o->status ? experiment_print_availability(a, o->status) : NULL;
}
CELL(experiment_message, Experiments__Experiment) { return o->status ? o->status->message : NULL; }
static const column_t experiment_columns[] = {
    COLUMN_NAME,
    {"Phase", "How far it is.", 0, experiment_phase},
    {"Verdict", "How the cluster fared.", 0, experiment_verdict},
    {"Faults", "Faults set by now.", 0, experiment_faults},
    COLUMN_AGE,
    {"Availability", "How the addresses of steadyState have answered.", 0, experiment_availability},
    {"Message", "What is to be said of it.", 1, experiment_message},
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t experiment_kind = {
    .group = "chaos.troupe.io",
    .version = "v1",
    .name = "Experiment",
    .plural = "experiments",
    .singular = "experiment",
    .short_names = "exp",
    .verbs = ALL_VERBS,
    .strategy = WITH_STATUS,
    .type = &experiments__experiment__descriptor,
    .list_type = &experiments__experiment_list__descriptor,
    .storage_prefix = "chaos.troupe.io/experiments",
    .subresources = with_status,
    .defaults = experiment_defaults,
    .prepare_create = experiment_prepare_create,
    .prepare_update = experiment_prepare_update,
    .prepare_status = experiment_prepare_status,
    .columns = experiment_columns,
    .validate = experiment_validate,
    .warn = experiment_warn,
};
