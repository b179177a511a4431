#include "actors/apiserver/http/routes/replacing.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"

enum { NODES_MAX = 32 };

const char *replacing_read(arena_t *arena, const char *path, bytes_t body,
                           replacing_request_t *ret) {
    static const char *const steps[] = {[REPLACING_CHECK] = "check",
                                        [REPLACING_KEY] = "key",
                                        [REPLACING_VOLUMES] = "volumes"};
    char *name = arena_strdup(arena, path);
    const char *role = strsep(&name, "/"), *why = NULL;
    node_t *tree = NULL;
    *ret = (replacing_request_t){.wanted = joining_read(arena, role, body, &why)};
    if (!ret->wanted) return why;
    if (!streq(ret->wanted->metadata->name, or_empty(name)))
        return "the request has another name than its path";
    (void)!node_parse_json(arena, (const char *)body.at, body.len, NODES_MAX, &tree, NULL);
    const char *step = or_empty(node_get_str(tree, "step")),
               *before = or_empty(node_get_str(tree, "before"));
    while (ret->step < LENGTH_OF(steps) && !streq(step, steps[ret->step])) ret->step++;
    if (ret->step == LENGTH_OF(steps)) return "the request needs a \"step\"";
    ret->restore = or_empty(node_get_str(tree, "restore"));
    ret->backup = or_empty(node_get_str(tree, "backup"));
    int64_t seconds;
    int32_t nanos;
    if (!*before) return NULL;
    if (rfc3339_parse(before, strlen(before), &seconds, &nanos))
        return "--before: want a time such as 2026-12-24T18:00:00Z";
    ret->before = time_new(arena, seconds * 1000);
    return NULL;
}

const char *replacing_refusal(arena_t *arena, const Machines__Machine *stored,
                              const Machines__Machine *wanted) {
    const char *name = stored->metadata->name;
    if (stored->metadata->deletiontimestamp)
        return arena_printf(arena, "machine %s is being removed from the cluster; try again", name);
    if (streq(machine_role(stored), machine_role(wanted))) return NULL;
    return arena_printf(arena, "machine %s is a %s, not a %s", name, machine_role(stored),
                        machine_role(wanted));
}

const char *replacing_patch(arena_t *arena, const Machines__Machine *stored,
                            const Machines__Machine *wanted, int64_t now_wall_ms,
                            bool *ret_is_last) {
    const char *key = wanted->spec->publickey;
    text_t patch = {.arena = arena};
    *ret_is_last = streq(key, or_empty(stored->spec->publickey)) ||
                   streq(key, or_empty(stored->spec->secondpublickey));
    if (!*ret_is_last) return json_printf(arena, "{'spec':{'secondPublicKey':'%s'}}", key);
    char now[TIME_TEXT_MAX];
    rfc3339_print(now_wall_ms / 1000, (int32_t)(now_wall_ms % 1000) * 1000 * 1000, 3, now);
    json_addf(&patch,
              "{'metadata':{'annotations':{'" REPLACING_ANNOTATION "':'%s'}},"
              "'spec':{'publicKey':'%s','secondPublicKey':null",
              now, key);
    if (!is_empty(wanted->spec->address))
        json_addf(&patch, ",'address':'%s'", wanted->spec->address);
    json_addf(&patch, "}}");
    return text_str(&patch);
}

Operations__Restore *replacing_restore(arena_t *arena, const replacing_request_t *request,
                                       const char *master) {
    Operations__Restore *restore = msg_new(arena, &operations__restore__descriptor);
    Operations__RestoreSpec *spec = msg_new(arena, &operations__restore_spec__descriptor);
    object_meta(arena, &restore->base)->generatename = "join-";
    object_set_label(arena, &restore->base, OPERATION_CREATOR, "join");
    spec->has_missingvolumes = spec->missingvolumes = true;
    spec->volumesof = request->wanted->metadata->name;
    spec->node = master;
    spec->backup = *request->backup ? request->backup : NULL;
    spec->before = request->before;
    restore->spec = spec;
    return restore;
}

void replacing_print_restore(text_t *out, const Operations__Restore *restore) {
    const Operations__OperationStatus *status = operation_status((const operation_t *)restore);
    json_addf(out, "{'restore':'%s','phase':'%s','message':'%s','waitingFor':'%s','volumes':[",
              restore->metadata->name, status->phase, status->message, status->waitingfor);
    for (size_t i = 0; i < status->n_volumes; i++)
        json_addf(out, ",{'claim':'%s','state':'%s','message':'%s'}", status->volumes[i]->claim,
                  status->volumes[i]->state, status->volumes[i]->message);
    json_addf(out, "]}");
}
