#include "actors/apiserver/http/rest/options.h"
#include "runtime/format/number.h"
#include "runtime/format/rfc3339.h"

enum { MANAGER_MAX_BYTES = 128 };

static const char *query(const rest_call_t *call, const char *name) {
    return or_empty(call->query(call->arg, name));
}

Meta__Status *options_int(arena_t *arena, const rest_call_t *call, const char *name,
                          int64_t *ret_value, bool *ret_given) {
    const char *text = query(call, name);
    *ret_given = *text != 0;
    if (!*text) return NULL;
    char *end;
    *ret_value = strtoll(text, &end, 10);
    if (!*end) return NULL;
    return status_bad_request(
        arena, arena_printf(arena, "strconv.ParseInt: parsing \"%s\": invalid syntax", text));
}

static Meta__Status *refuse(const char *name, const field_errors_t *errors) {
    return errors->len ? status_invalid(errors->arena, "meta.k8s.io", name, "", errors) : NULL;
}

// ---- writes -------------------------------------------------------------------------------------
static void check_manager(field_errors_t *errors, const char *manager) {
    if (strlen(manager) > MANAGER_MAX_BYTES) {
        field_too_long(errors, "fieldManager", MANAGER_MAX_BYTES);
        return;
    }
    for (size_t i = 0; manager[i]; i++) {
        unsigned char c = (unsigned char)manager[i];
        if (c >= ' ' && c != 0x7f) continue;
        const char *why =
            arena_printf(errors->arena, "invalid character U+%04X (at position %zu)", c, i);
        field_invalid_str(errors, "fieldManager", manager, why);
        return;
    }
}

static void check_dry_run(field_errors_t *errors, const char *dry_run) {
    if (!dry_run || streq(dry_run, "All")) return;
    const char *printed = arena_printf(errors->arena, "[%s]", field_quoted(errors, dry_run));
    static const char *const known[] = {"All", NULL};
    field_not_supported_raw(errors, "dryRun", printed, known);
}

Meta__Status *options_check_write(arena_t *arena, const char *name, const rest_call_t *call) {
    static const char *const levels[] = {"", "Ignore", "Strict", "Warn", NULL};
    field_errors_t errors = {.arena = arena};
    bool applies = has_prefix(or_empty(call->content_type), "application/apply-patch");
    if (streq(name, "PatchOptions") && !applies && *query(call, "force"))
        field_forbidden(&errors, "force", "may not be specified for non-apply patch");
    check_manager(&errors, query(call, "fieldManager"));
    check_dry_run(&errors, call->query(call->arg, "dryRun"));
    const char *level = query(call, "fieldValidation");
    bool is_known = false;
    for (size_t i = 0; levels[i]; i++) is_known |= streq(level, levels[i]);
    if (!is_known) field_not_supported(&errors, "fieldValidation", level, levels);
    return refuse(name, &errors);
}

Meta__Status *options_check_delete(arena_t *arena, const Meta__DeleteOptions *options,
                                   const rest_call_t *call) {
    static const char *const policies[] = {"Foreground", "Background", "Orphan", "nil", nullptr};
    field_errors_t errors = {.arena = arena};
    const char *grace = call->body.len ? nullptr : call->query(call->arg, "gracePeriodSeconds");
    const char *policy =
        call->body.len ? options->propagationpolicy : call->query(call->arg, "propagationPolicy");
    if (grace && !*grace)
        return status_bad_request(arena, "strconv.ParseInt: parsing \"\": invalid syntax");
    if (policy && !*policy) field_not_supported(&errors, "propagationPolicy", policy, policies);
    if (options->has_orphandependents && options->propagationpolicy)
        field_invalid_str(&errors, "propagationPolicy", options->propagationpolicy,
                          "orphanDependents and deletionPropagation cannot be both set");
    check_dry_run(&errors, call->query(call->arg, "dryRun"));
    for (size_t i = 0; i < options->n_dryrun; i++) check_dry_run(&errors, options->dryrun[i]);
    return refuse("DeleteOptions", &errors);
}

// ---- reads --------------------------------------------------------------------------------------
#define MATCH "resourceVersionMatch"

Meta__Status *options_check_list(arena_t *arena, const rest_call_t *call) {
    field_errors_t errors = {.arena = arena};
    if (call->query(call->arg, "sendInitialEvents"))
        field_forbidden(&errors, "sendInitialEvents", "sendInitialEvents is forbidden for list");
    return refuse("ListOptions", &errors);
}

Meta__Status *options_check_watch(arena_t *arena, const rest_call_t *call) {
    static const char *const known[] = {"NotOlderThan", NULL};
    field_errors_t errors = {.arena = arena};
    const char *match = query(call, MATCH);
    bool has_initial = call->query(call->arg, "sendInitialEvents");
    if (*match && !has_initial)
        field_forbidden(&errors, MATCH,
                        MATCH " is forbidden for watch unless sendInitialEvents is provided");
    if (has_initial && !streq(match, known[0]))
        field_forbidden(&errors, MATCH,
                        "sendInitialEvents requires setting " MATCH " to NotOlderThan");
    if (has_initial && *match && !streq(match, known[0]))
        field_not_supported(&errors, MATCH, match, known);
    return refuse("ListOptions", &errors);
}

// ---- logs ---------------------------------------------------------------------------------------
enum { SECOND_MS = 1000 };

static Meta__Status *read_since_time(arena_t *arena, const char *text, Api__PodLogs *logs) {
    int64_t seconds;
    int32_t nanos;
    if (rfc3339_parse(text, strlen(text), &seconds, &nanos))
        return status_bad_request(
            arena, arena_printf(arena,
                                "parsing time \"%s\" as \"2006-01-02T15:04:05Z07:00\": cannot "
                                "parse \"%s\" as \"2006\"",
                                text, text));
    logs->since_wall_ms = seconds * SECOND_MS;
    return NULL;
}

Meta__Status *options_read_log(arena_t *arena, const rest_call_t *call, Api__PodLogs *logs) {
    bool has_tail, has_since, has_limit;
    const char *since_time = query(call, "sinceTime");
    Meta__Status *status = options_int(arena, call, "tailLines", &logs->tail_lines, &has_tail);
    if (!status)
        status = options_int(arena, call, "sinceSeconds", &logs->since_seconds, &has_since);
    if (!status) status = options_int(arena, call, "limitBytes", &logs->limit_bytes, &has_limit);
    if (status) return status;
    logs->has_tail = has_tail;
    field_errors_t errors = {.arena = arena};
    if (has_tail && logs->tail_lines < 0)
        field_invalid_int(&errors, "tailLines", logs->tail_lines,
                          "must be greater than or equal to 0");
    if (has_limit && logs->limit_bytes < 1)
        field_invalid_int(&errors, "limitBytes", logs->limit_bytes, "must be greater than 0");
    if (has_since && *since_time)
        field_forbidden(&errors, "[]",
                        "at most one of `sinceTime` or `sinceSeconds` may be specified");
    else if (has_since && logs->since_seconds < 1)
        field_invalid_int(&errors, "sinceSeconds", logs->since_seconds, "must be greater than 0");
    if (errors.len) return status_invalid(arena, "", "PodLogOptions", logs->pod, &errors);
    return *since_time ? read_since_time(arena, since_time, logs) : NULL;
}

// ---- port-forward -------------------------------------------------------------------------------
static Meta__Status *add_port(arena_t *arena, const char *text, Api__QueryPorts *out) {
    int64_t port;
    if (!number_parse(text, 1, UINT16_MAX, &port))
        return status_bad_request(arena,
                                  arena_printf(arena, "\"%s\" is no port: from 1 to 65535", text));
    if (out->n_ports == QUERY_PORTS_MAX)
        return status_bad_request(arena, arena_printf(arena, "a port-forward has at most %d ports",
                                                      QUERY_PORTS_MAX));
    out->ports[out->n_ports++] = (int32_t)port;
    return NULL;
}

Meta__Status *options_read_ports(arena_t *arena, const rest_call_t *call, Api__QueryPorts **ret) {
    const char *lists[QUERY_PORTS_MAX + 1];
    size_t len = call->query_all(call->arg, "ports", lists, LENGTH_OF(lists));
    *ret = MSG_NEW(arena, Api__QueryPorts, api__query_ports__descriptor);
    (*ret)->ports = ARENA_ARRAY(arena, int32_t, QUERY_PORTS_MAX);
    for (size_t i = 0; i < len && i < LENGTH_OF(lists); i++)
        for (const char *at = lists[i]; *at; at += *at == ',') {
            size_t size = strcspn(at, ",");
            Meta__Status *status = add_port(arena, arena_strndup(arena, at, size), *ret);
            if (status) return status;
            at += size;
        }
    return NULL;
}
