// get --raw: what Kubernetes' HTTPS API answers to GET of a path. The path is taken apart here and
// asked for by messages, so no gateway is needed; paths that are about no object are few.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/node_page.h"
#include "runtime/api/scheme.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/number.h"
#include "runtime/format/percent.h"

enum { PARTS_MAX = 8 };

// One segment or value as it was before it became part of a URL.
static char *decoded(arena_t *arena, const char *text) {
    return percent_decode(arena_strdup(arena, text), PERCENT_PATH);
}

// ---- objects ------------------------------------------------------------------------------------
// What a GET of a list may say behind the '?'. An ignored parameter would give another answer
// than the one that was asked for.
static int read_list_query(ctl_t *ctl, const char *query, Api__List *list) {
    struct {
        const char *name;
        const char **into;
    } const texts[] = {{"labelSelector", &list->label_selector},
                       {"fieldSelector", &list->field_selector},
                       {"continue", &list->continue_},
                       {"resourceVersion", &list->resource_version},
                       {"resourceVersionMatch", &list->resource_version_match}};
    char *rest = arena_strdup(&ctl->arena, or_empty(query)), *one;
    while ((one = strsep(&rest, "&"))) {
        char *value = strchr(one, '=');
        if (!*one) continue;
        if (value) *value++ = 0;
        value = decoded(&ctl->arena, or_empty(value));
        size_t i = 0;
        while (i < LENGTH_OF(texts) && !streq(texts[i].name, one)) i++;
        if (i < LENGTH_OF(texts)) {
            *texts[i].into = value;
        } else if (streq(one, "limit")) {
            if (!number_parse(value, 0, INT64_MAX, &list->limit))
                return refuse("--raw: limit=%s is not a number of objects", value);
        } else {
            return refuse("--raw: lists do not have the parameter \"%s\"; known are labelSelector, "
                          "fieldSelector, limit, continue, resourceVersion and "
                          "resourceVersionMatch",
                          one);
        }
    }
    return 0;
}

static int print_list(ctl_t *ctl, const kind_t *k, const char *ns, const char *query) {
    objects_t found;
    failure_t failure;
    Api__List list = API__LIST__INIT;
    int code = read_list_query(ctl, query, &list);
    if (code) return code;
    bool is_page = list.limit || *list.continue_ || *list.resource_version;
    if (is_page ? ctl_list_page(ctl, k, ns, &list, &found, &failure)
                : ctl_list(ctl, k, ns, list.label_selector, list.field_selector, &found, &failure))
        return refuse_failure(&failure);
    text_t out = {.arena = &ctl->arena};
    json_addf(&out, "{'kind':'%sList','apiVersion':'%s',", k->name,
              kind_api_version(&ctl->arena, k));
    json_addf(&out, "'metadata':{'resourceVersion':'%lld'", (long long)found.revision);
    if (*found.continue_) json_addf(&out, ",'continue':'%s'", found.continue_);
    if (found.remaining) json_addf(&out, ",'remainingItemCount':%lld", (long long)found.remaining);
    json_addf(&out, "},'items':[");
    for (size_t i = 0; i < found.len; i++) {
        if (i) text_addc(&out, ',');
        json_write_msg(found.at[i], &out);
    }
    text_add(&out, "]}");
    puts(text_str(&out));
    return 0;
}

static int print_one(ctl_t *ctl, const kind_t *k, const char *ns, const char *name,
                     const char *subresource) {
    ProtobufCMessage *obj;
    failure_t failure;
    if (ctl_get_part(ctl, subresource, &k, ns, name, &obj, &failure))
        return refuse_failure(&failure);
    text_t out = {.arena = &ctl->arena};
    json_write_object(k, obj, &out);
    puts(text_str(&out));
    return 0;
}

static int no_path(const char *path) {
    return refuse("the server could not find the requested resource: %s (paths of objects, "
                  "nodes/NAME/proxy, /healthz, /livez, /readyz and /version are known)",
                  path);
}

// parts: [namespaces NS] PLURAL [NAME [SUBRESOURCE]], behind the group and version.
static int print_objects_at(ctl_t *ctl, const char *path, const char *group, const char *version,
                            char *const *parts, size_t len, const char *query) {
    const char *ns = "";
    if (len > 2 && streq(parts[0], "namespaces") && !streq(parts[2], "status")) {
        ns = parts[1];
        parts += 2;
        len -= 2;
    }
    const kind_t *k = len ? scheme_by_plural(ctl_scheme(ctl), group, version, parts[0]) : NULL;
    if (!k || len > 3 || (*ns && !k->namespaced) || (!*ns && k->namespaced && len > 1))
        return no_path(path);
    if (len == 1) return print_list(ctl, k, ns, query);
    return print_one(ctl, k, ns, parts[1], len > 2 ? parts[2] : NULL);
}

// ---- others -------------------------------------------------------------------------------------
static int print_about(ctl_t *ctl, bool is_version) {
    Api__VersionRequest request = {PROTOBUF_C_MESSAGE_INIT(&api__version_request__descriptor)};
    void *answer;
    failure_t failure;
    if (ctl_ask(ctl, &request.base, &api__version_reply__descriptor, &answer, &failure))
        return refuse_failure(&failure);
    const char *version = ((const Api__VersionReply *)answer)->kubernetes_version;
    unsigned major = 0, minor = 0;
    if (!is_version) {
        fputs("ok", stdout);
    } else if (sscanf(version, "%*[v]%u.%u", &major, &minor) == 2) {
        printf("{\n  \"major\": \"%u\",\n  \"minor\": \"%u\",\n  \"gitVersion\": \"%s\"\n}", major,
               minor, version);
    } else {
        return refuse("the server has the unknown version \"%s\"", version);
    }
    return 0;
}

int get_raw(ctl_t *ctl) {
    const char *path = ctl->o.raw;
    if (ctl->words.len || ctl->o.filenames.len)
        return refuse("arguments may not be passed when --raw is specified");
    if (*path != '/') return refuse("--raw wants a path that begins with /, not \"%s\"", path);
    if (streq(path, "/healthz") || streq(path, "/livez") || streq(path, "/readyz"))
        return print_about(ctl, false);
    if (streq(path, "/version")) return print_about(ctl, true);
    int code;
    if (print_node_page(ctl, path, &code)) return code;
    char *rest = arena_strdup(&ctl->arena, path + 1), *query = strchr(rest, '?'), *one;
    if (query) *query++ = 0;
    char *parts[PARTS_MAX];
    size_t len = 0;
    while ((one = strsep(&rest, "/")))
        if (*one && len == PARTS_MAX)
            return no_path(path);
        else if (*one)
            parts[len++] = decoded(&ctl->arena, one);
    if (len > 2 && streq(parts[0], "api"))
        return print_objects_at(ctl, path, "", parts[1], parts + 2, len - 2, query);
    if (len > 3 && streq(parts[0], "apis"))
        return print_objects_at(ctl, path, parts[1], parts[2], parts + 3, len - 3, query);
    return no_path(path);
}
