#include "actors/kubelet/pod/plan/sim_script.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/kinds.h"
#include "runtime/format/duration.h"
#include "runtime/format/number.h"

enum { EXIT_DEFAULT_MS = 1000, EXIT_CODE_MAX = 255, EXIT_CODE_KILLED = 137 };

static const sim_script_t plain = {SIM_UNSET, SIM_UNSET, SIM_UNSET, SIM_UNSET, SIM_UNSET};

static const char *const failure_names[] = {
    [SIM_FAILURE_NONE] = "none",        [SIM_FAILURE_PULL] = "pull",
    [SIM_FAILURE_START] = "start",      [SIM_FAILURE_MEMORY] = "memory",
    [SIM_FAILURE_STARTUP] = "startup",  [SIM_FAILURE_READINESS] = "readiness",
    [SIM_FAILURE_LIVENESS] = "liveness"};

// ---- one annotation -----------------------------------------------------------------------------
// These return NULL, or what is wrong with the annotation.
static const char *read_duration(const char *value, int64_t *ret_ms) {
    int64_t nanos = (int64_t)SIM_NEVER * 1000000;
    if (!streq(value, "never") && (duration_parse(value, strlen(value), &nanos) || nanos < 0))
        return "must be a duration such as 5s, or never";
    *ret_ms = nanos / 1000000 < SIM_NEVER ? nanos / 1000000 : SIM_NEVER;
    return NULL;
}

static const char *read_failure(const char *value, sim_failure_t *ret_failure) {
    for (size_t i = 0; i < LENGTH_OF(failure_names); i++) {
        if (!streq(value, failure_names[i])) continue;
        *ret_failure = (sim_failure_t)i;
        return NULL;
    }
    return "must be pull, start, memory, startup, readiness, liveness or none";
}

static const char *read_value(const char *name, const char *value, sim_script_t *script) {
    if (streq(name, "pull-time")) return read_duration(value, &script->pull_ms);
    if (streq(name, "ready-after")) return read_duration(value, &script->ready_ms);
    if (streq(name, "exit-after")) return read_duration(value, &script->exit_ms);
    if (streq(name, "stop-time")) return read_duration(value, &script->stop_ms);
    if (streq(name, "fail")) return read_failure(value, &script->failure);
    if (streq(name, "exit-code"))
        return number_parse(value, 0, EXIT_CODE_MAX, &script->exit_code) ? NULL
                                                                         : "must be 0 to 255";
    if (!streq(name, "log"))
        return "is not one of pull-time, ready-after, exit-after, exit-code, stop-time, fail, log";
    script->log = value;
    return NULL;
}

static bool has_probe_for(const Core__Container *c, const sim_script_t *script) {
    if (script->ready_ms != SIM_UNSET) return c->readinessprobe || c->startupprobe;
    if (script->failure == SIM_FAILURE_STARTUP) return c->startupprobe;
    if (script->failure == SIM_FAILURE_READINESS) return c->readinessprobe;
    return script->failure != SIM_FAILURE_LIVENESS || c->livenessprobe;
}

// Checks that the annotation has an effect on some container. `only` NULL: it names none.
static const char *check(const Core__PodSpec *spec, const char *name, const char *only,
                         const char *value) {
    sim_script_t alone = plain;
    const char *wrong = read_value(name, value, &alone);
    if (wrong) return wrong;
    wrong = "names no container of the pod";
    for (size_t i = 0; i < spec->n_containers + (only ? spec->n_initcontainers : 0); i++) {
        const Core__Container *c = i < spec->n_containers
                                       ? spec->containers[i]
                                       : spec->initcontainers[i - spec->n_containers];
        if (only && !streq(only, or_empty(c->name))) continue;
        if (has_probe_for(c, &alone)) return NULL;
        wrong = "needs a container with such a probe";
    }
    return wrong;
}

// ---- a container --------------------------------------------------------------------------------
static bool is_among(const Core__Container *c, Core__Container *const *all, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (streq(or_empty(all[i]->name), or_empty(c->name))) return true;
    return false;
}

static void add_exit_defaults(sim_script_t *script) {
    if (script->failure == SIM_FAILURE_MEMORY) script->exit_code = EXIT_CODE_KILLED;
    if (script->exit_code != SIM_UNSET && script->exit_ms == SIM_UNSET)
        script->exit_ms = EXIT_DEFAULT_MS;
    if (script->exit_code == SIM_UNSET) script->exit_code = 0;
}

// Annotations are sorted by key, so one for a single container comes after the general one.
err_t sim_script_read(const Core__Pod *pod, const Core__Container *container, sim_script_t *ret,
                      why_t *why) {
    const Core__PodSpec *spec = pod->spec;
    bool is_main = is_among(container, spec->containers, spec->n_containers);
    *ret = plain;
    ret->is_task = is_main ? object_label(&pod->base, "batch.kubernetes.io/job-name") != NULL
                           : is_among(container, spec->initcontainers, spec->n_initcontainers) &&
                                 !container_is_sidecar(container);
    for (size_t i = 0; i < pod->metadata->n_annotations; i++) {
        const char *key = or_empty(pod->metadata->annotations[i]->key);
        const char *value = or_empty(pod->metadata->annotations[i]->value);
        if (!has_prefix(key, SIM_PREFIX)) continue;
        CLEANUP(free_charp) char *name = str_dup(key + strlen(SIM_PREFIX));
        char *only = strchr(name, '.');
        if (only) *only++ = 0;
        const char *wrong = check(spec, name, only, value);
        if (wrong) return why_set(why, ERR_INVALID, "annotation %s %s", key, wrong);
        if (only ? streq(only, or_empty(container->name)) : is_main) read_value(name, value, ret);
    }
    add_exit_defaults(ret);
    return ERR_OK;
}

bool sim_script_is_plain(const sim_script_t *s) {
    return s->pull_ms == SIM_UNSET && s->ready_ms == SIM_UNSET && s->exit_ms == SIM_UNSET &&
           s->stop_ms == SIM_UNSET && !s->failure && !s->is_task && !s->log;
}

const char *sim_script_probe(const sim_script_t *script, sim_failure_t probe, int64_t age_ms) {
    if (script->failure == probe) return SIM_FAILED_ON_PURPOSE;
    bool is_early =
        probe != SIM_FAILURE_LIVENESS && script->ready_ms != SIM_UNSET && age_ms < script->ready_ms;
    return is_early ? "the time of the annotation " SIM_PREFIX "ready-after has not passed" : NULL;
}

// ---- as text ------------------------------------------------------------------------------------
const char *sim_script_print(arena_t *arena, const sim_script_t *s) {
    return arena_printf(arena, "%lld %lld %lld %lld %d %d", (long long)s->pull_ms,
                        (long long)s->exit_ms, (long long)s->stop_ms, (long long)s->exit_code,
                        (int)s->failure, s->is_task);
}

sim_script_t sim_script_parse(const char *text) {
    sim_script_t s = plain;
    if (!*text) return s;
    char *rest;
    s.pull_ms = strtoll(text, &rest, 10);
    s.exit_ms = strtoll(rest, &rest, 10);
    s.stop_ms = strtoll(rest, &rest, 10);
    s.exit_code = strtoll(rest, &rest, 10);
    s.failure = (sim_failure_t)strtoll(rest, &rest, 10);
    s.is_task = strtoll(rest, &rest, 10);
    return s;
}
