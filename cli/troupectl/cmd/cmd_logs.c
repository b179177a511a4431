// logs: what containers print: one behind the other, or with --follow all at once.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/objects/workload.h"
#include "runtime/base/clock.h"
#include "runtime/format/number.h"
#include "runtime/format/rfc3339.h"
#include <pthread.h>

enum { CHUNK_WAIT_MS = 24 * 3600 * 1000, RESUMES_MAX = 50, SELECTED_TAIL_LINES = 10 };

typedef struct {
    ctl_t *ctl;
    Api__PodLogs request;
    const char *prefix; // of every line
    text_t line;        // the part of a line whose end has not come yet
    bool by_line;       // others print, too: only whole lines
    pthread_t thread;
    int code;
} source_t;
typedef VEC(source_t) sources_t;

// ---- printing ----------------------------------------------------------------------------------

static void print_lines(source_t *s, const char *data, size_t len) {
    text_addn(&s->line, data, len);
    const char *from = text_str(&s->line), *end = from + s->line.len, *stop;
    flockfile(stdout);
    for (; (stop = memchr(from, '\n', (size_t)(end - from))); from = stop + 1) {
        fputs(s->prefix, stdout);
        fwrite(from, 1, (size_t)(stop + 1 - from), stdout);
    }
    funlockfile(stdout);
    size_t printed = (size_t)(from - text_str(&s->line));
    if (printed) {
        memmove(s->line.at, from, s->line.len - printed + 1);
        s->line.len -= printed;
    }
}

static void print_chunk(source_t *s, const Api__LogChunk *log) {
    if (!log->data.len) return;
    if (s->by_line)
        print_lines(s, (const char *)log->data.data, log->data.len);
    else
        fwrite(log->data.data, 1, log->data.len, stdout);
    fflush(stdout);
    if (log->offset) s->request.offset = log->offset;
}

// One log to its end. A broken stream goes on from the byte where it stopped.
static void *print_log(void *arg) {
    source_t *s = arg;
    failure_t failure = {0};
    err_t err = ERR_OK;
    for (int resumes = 0; resumes <= RESUMES_MAX; resumes++) {
        client_stream_t *stream = client_open(s->ctl->client, "apiserver", &s->request.base);
        arena_t arena = {0};
        do {
            void *chunk;
            arena_clear(&arena);
            err = client_next(stream, &arena, &api__log_chunk__descriptor, CHUNK_WAIT_MS, &chunk,
                              &failure);
            if (!err) print_chunk(s, chunk);
        } while (!err && !ferror(stdout));
        arena_done(&arena);
        client_close(&stream);
        if (err != ERR_GAP || ferror(stdout)) break;
    }
    if (s->line.len) print_lines(s, "\n", 1);
    s->code = err == ERR_CANCELLED ? 0 : refuse_failure(&failure);
    return NULL;
}

// ---- which logs --------------------------------------------------------------------------------

static bool read_flags(ctl_t *ctl, Api__PodLogs *request) {
    const flags_t *o = &ctl->o;
    *request = (Api__PodLogs){PROTOBUF_C_MESSAGE_INIT(&api__pod_logs__descriptor)};
    request->namespace_ = ctl_namespace(ctl);
    request->follow = o->follow;
    request->previous = o->previous;
    request->timestamps = o->timestamps;
    request->has_tail = o->selector != NULL;
    request->tail_lines = SELECTED_TAIL_LINES;
    int64_t lines;
    if (o->tail) {
        if (!number_parse(o->tail, -1, INT32_MAX, &lines))
            return refuse("invalid --tail \"%s\": want a number of lines", o->tail), false;
        request->has_tail = lines >= 0;
        request->tail_lines = lines;
    }
    int64_t since_ms;
    if (o->since) {
        if (!parse_duration_ms(o->since, &since_ms))
            return refuse("invalid --since \"%s\": want a duration such as 5m", o->since), false;
        request->since_seconds = (since_ms + 999) / 1000;
    }
    int64_t seconds;
    int32_t nanos;
    if (o->since && o->since_time)
        return refuse("at most one of `sinceTime` or `sinceSeconds` may be specified"), false;
    if (o->since_time) {
        if (rfc3339_parse(o->since_time, strlen(o->since_time), &seconds, &nanos))
            return refuse("invalid --since-time \"%s\": want a time such as 2026-01-31T12:00:00Z",
                          o->since_time),
                   false;
        request->since_wall_ms = seconds * 1000;
    }
    return true;
}

static void add_source(ctl_t *ctl, const Api__PodLogs *request, const char *pod,
                       const char *container, sources_t *sources) {
    const char *prefix =
        ctl->o.prefix ? arena_printf(&ctl->arena, "[pod/%s/%s] ", pod, container) : "";
    source_t s = {.ctl = ctl, .request = *request, .prefix = prefix, .line = TEXT_HEAP};
    s.request.pod = pod;
    s.request.container = container;
    s.by_line = ctl->o.prefix;
    vec_push(sources, s);
}

static void add_pod(ctl_t *ctl, const Api__PodLogs *request, const Core__Pod *pod,
                    sources_t *sources) {
    const char *name = pod->metadata->name, *note = "";
    const Core__PodSpec *spec = pod->spec;
    if (!ctl->o.all_containers) {
        const char *container =
            ctl->o.container ? ctl->o.container : pod_default_container(&ctl->arena, pod, &note);
        fputs(note, stderr);
        add_source(ctl, request, name, container, sources);
        return;
    }
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        add_source(ctl, request, name, spec->initcontainers[i]->name, sources);
    for (size_t i = 0; i < spec->n_containers; i++)
        add_source(ctl, request, name, spec->containers[i]->name, sources);
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++)
        add_source(ctl, request, name, spec->ephemeralcontainers[i]->ephemeralcontainercommon->name,
                   sources);
}

static int find_sources(ctl_t *ctl, const Api__PodLogs *request, sources_t *sources) {
    const kind_t *k = kind_find("", "v1", "Pod");
    ProtobufCMessage *one;
    objects_t pods = {&one, 1, 0};
    failure_t failure;
    if (ctl->o.selector && ctl->words.len)
        return refuse("only a selector (-l) or a POD name is allowed");
    if (ctl->words.len > 1) ctl->o.container = ctl->words.at[1];
    const char *name = ctl->o.selector ? NULL : ctl_pod_argument(ctl);
    if (!name && !ctl->o.selector) return EXIT_FAILED;
    if (name ? ctl_get(ctl, k, ctl_namespace(ctl), name, &one, &failure)
             : ctl_list(ctl, k, ctl_namespace(ctl), ctl->o.selector, NULL, &pods, &failure))
        return refuse_failure(&failure);
    for (size_t i = 0; i < pods.len; i++)
        add_pod(ctl, request, (const Core__Pod *)pods.at[i], sources);
    if (!pods.len) fprintf(stderr, "No resources found in %s namespace.\n", ctl_namespace(ctl));
    return 0;
}

int cmd_logs(ctl_t *ctl) {
    Api__PodLogs request;
    sources_t sources = {0};
    if (!read_flags(ctl, &request)) return EXIT_FAILED;
    int code = find_sources(ctl, &request, &sources);
    bool at_once = ctl->o.follow && sources.len > 1;
    for (size_t i = 0; i < sources.len; i++) {
        source_t *s = &sources.at[i];
        s->by_line |= at_once;
        if (!at_once || pthread_create(&s->thread, NULL, print_log, s) != 0) print_log(s);
    }
    for (size_t i = 0; i < sources.len; i++) {
        source_t *s = &sources.at[i];
        if (s->thread) pthread_join(s->thread, NULL);
        if (!code) code = s->code;
        text_done(&s->line);
    }
    vec_done(&sources);
    return code;
}
