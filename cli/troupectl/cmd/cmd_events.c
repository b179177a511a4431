// events: what happened lately, the newest last.
#include "cli/troupectl/ctl.h"
#include "k8s/core_v1.pb-c.h"

// When it was seen last: a repeated event has a time of its own for that.
static int64_t seen_ms(const ProtobufCMessage *obj) {
    const Core__Event *e = (const Core__Event *)obj;
    int64_t last = time_wall_ms(e->lasttimestamp), series = 0;
    if (e->series) series = microtime_wall_ms(e->series->lastobservedtime);
    if (!last) last = microtime_wall_ms(e->eventtime);
    if (!last) last = time_wall_ms(object_meta_read(obj)->creationtimestamp);
    return series > last ? series : last;
}

typedef ProtobufCMessage *events_object_t;

static int by_time(const void *a, const void *b) {
    int64_t x = seen_ms(*(const events_object_t *)a), y = seen_ms(*(const events_object_t *)b);
    return (x > y) - (x < y);
}

// --types=Warning,Normal
static bool has_type(ctl_t *ctl, const ProtobufCMessage *obj) {
    if (!ctl->o.types) return true;
    char *rest = arena_strdup(&ctl->arena, ctl->o.types), *one;
    while ((one = strsep(&rest, ",")))
        if (streq(one, or_empty(((const Core__Event *)obj)->type))) return true;
    return false;
}

// --for=TYPE/NAME as a field selector.
static const char *about(ctl_t *ctl) {
    target_t target;
    if (!ctl->o.for_) return "";
    vec_reset(&ctl->words);
    vec_push(&ctl->words, ctl->o.for_);
    if (!target_parse_one(ctl, 0, &target)) return NULL;
    return arena_printf(&ctl->arena, "involvedObject.kind=%s,involvedObject.name=%s",
                        target.kind->name, target.name);
}

int cmd_events(ctl_t *ctl) {
    const kind_t *k = kind_find("", "v1", "Event");
    const char *fields = about(ctl);
    objects_t found;
    failure_t failure;
    if (!fields) return EXIT_FAILED;
    const char *ns = ctl->o.all_namespaces ? "" : ctl_namespace(ctl);
    if (ctl_list(ctl, k, ns, NULL, fields, &found, &failure)) return refuse_failure(&failure);
    size_t len = 0;
    for (size_t i = 0; i < found.len; i++)
        if (has_type(ctl, found.at[i])) found.at[len++] = found.at[i];
    if (len) qsort(found.at, len, sizeof(events_object_t), by_time);
    if (len || !output_is_table(ctl)) return print_objects(ctl, k, found.at, len, true);
    fprintf(stderr, "No events found%s%s%s.\n", ctl->o.all_namespaces ? "" : " in ", ns,
            ctl->o.all_namespaces ? "" : " namespace");
    return 0;
}
