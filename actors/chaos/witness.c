#include "actors/chaos/witness.h"
#include "runtime/api/message/msg.h"
#include "runtime/format/json_writer.h"

enum {
    MAKE, // tags, from the owner's first on
    WRITE,
    READ,
    WATCH,
    REMOVE,
    READ_EVERY = 4,         // turns
    WATCH_SILENT_MS = 3000, // whoever serves it is behind a partition, or gone unseen
};
static_assert((int)REMOVE + 1 == (int)WITNESS_TAGS, "one tag each");

static const kind_t *config_map(void) { return kind_find("", "v1", "ConfigMap"); }

static int64_t number_of(const Core__ConfigMap *map) {
    for (size_t i = 0; map && i < map->n_data; i++)
        if (streq(or_empty(map->data[i]->key), "number"))
            return strtoll(or_empty(map->data[i]->value), NULL, 10);
    return 0;
}

bool witness_has(const witness_t *w, uint64_t tag) {
    return tag >= w->tag && tag < w->tag + WITNESS_TAGS;
}

// ---- asking -------------------------------------------------------------------------------------
static void make(witness_t *w, actor_t *me) {
    Meta__ObjectMeta meta = META__OBJECT_META__INIT;
    meta.name = (char *)w->name;
    meta.namespace_ = (char *)w->ns;
    Core__ConfigMap map = CORE__CONFIG_MAP__INIT;
    map.metadata = &meta;
    api_create(me, config_map(), &map.base, w->tag + MAKE);
}

static void read_back(witness_t *w, actor_t *me) {
    w->acked_at_read = w->ledger->acked;
    api_get(me, config_map(), w->ns, w->name, w->tag + READ);
}

static void write_next(witness_t *w, actor_t *me) {
    const char *json =
        json_printf(actor_arena(me), "{'data':{'number':'%lld'}}", (long long)++w->sent);
    api_patch(me, config_map(), w->ns, w->name, NULL, API__PATCH__TYPE__MERGE, json, w->revision,
              w->tag + WRITE);
}

static void watch(witness_t *w, actor_t *me) {
    if (w->watch && actor_now_ms(me) - w->heard_ms <= WATCH_SILENT_MS) return;
    if (w->watch) actor_cancel(me, w->watch);
    Api__Resource resource = api_resource(config_map(), w->ns, NULL, NULL);
    Api__Watch request = API__WATCH__INIT;
    request.resource = &resource;
    request.field_selector = arena_printf(actor_arena(me), "metadata.name=%s", w->name);
    request.from_revision = w->begins_anew ? 0 : w->watch_revision;
    request.bookmarks = true;
    w->heard_ms = actor_now_ms(me);
    w->watch = actor_open(me, API_SERVER, &request.base, STREAM_WINDOW_DEFAULT, w->tag + WATCH);
}

void witness_turn(witness_t *w, actor_t *me, bool writes) {
    if (w->is_made) watch(w, me);
    if (w->is_busy || (!writes && !w->must_read)) return;
    w->is_busy = true;
    if (!w->is_made)
        make(w, me);
    else if (w->must_read || ++w->turns % READ_EVERY == 0)
        read_back(w, me);
    else
        write_next(w, me);
}

// ---- hearing ------------------------------------------------------------------------------------
void witness_on_reply(witness_t *w, actor_t *me, uint64_t tag, const Api__Reply *reply) {
    void *map;
    if (w->is_removed) return;
    w->is_busy = false;
    if (api_reply_object(actor_arena(me), reply, config_map(), &map)) return;
    int64_t number = number_of(map);
    w->answered_ms = actor_now_ms(me);
    w->revision = object_revision(map);
    if (!w->is_made) { // one that a predecessor left goes on where it stands
        w->is_made = true;
        w->sent = w->ledger->acked = w->ledger->seen = number;
        w->watch_revision = w->ledger->seen_revision = w->revision;
    } else if (tag == w->tag + WRITE) {
        ledger_acked(w->ledger, number);
    } else {
        ledger_read(w->ledger, w->acked_at_read, number);
        w->must_read = false;
        w->reads++;
    }
    if (number > w->sent) w->sent = number;
}

const char *witness_on_failure(witness_t *w, actor_t *me, uint64_t tag, err_t err) {
    if (w->is_removed) return NULL;
    if (tag == w->tag + WATCH) {
        witness_on_end(w, err);
        return NULL;
    }
    w->is_busy = false;
    if (tag == w->tag + MAKE && err == ERR_EXISTS) {
        w->is_busy = true;
        read_back(w, me);
        return NULL;
    }
    if (w->is_made && err == ERR_NOT_FOUND)
        finding_break(&w->ledger->findings[INVARIANT_WRITES],
                      "%s/%s is not there; its creation was acknowledged", w->ns, w->name);
    w->must_read = w->is_made;
    if (err == ERR_CONFLICT) return NULL; // what follows an unknown outcome
    return tag == w->tag + WRITE ? "write" : tag == w->tag + READ ? "read" : "create";
}

void witness_on_events(witness_t *w, actor_t *me, const Api__WatchEvents *events) {
    w->heard_ms = actor_now_ms(me);
    for (size_t i = 0; i < events->n_events; i++) {
        const Api__WatchEvent *event = events->events[i];
        w->watch_revision = event->revision;
        bool is_list = event->type == API__WATCH_EVENT__TYPE__ADDED;
        if (!is_list && event->type != API__WATCH_EVENT__TYPE__MODIFIED) continue;
        const Core__ConfigMap *map =
            msg_unpack_own(actor_arena(me), &core__config_map__descriptor,
                           (bytes_t){event->object.data, event->object.len});
        if (map && is_list)
            ledger_listed(w->ledger, event->revision, number_of(map));
        else if (map)
            ledger_watched(w->ledger, event->revision, number_of(map));
        w->begins_anew = false;
    }
}

void witness_on_end(witness_t *w, err_t err) {
    w->watch = 0;
    w->begins_anew |= err == ERR_EXPIRED;
}

void witness_stop(witness_t *w, actor_t *me) {
    if (w->watch) actor_cancel(me, w->watch);
    w->watch = 0;
}

void witness_close(const witness_t *w) {
    if (w->watch_revision >= w->revision) ledger_close(w->ledger);
}

void witness_remove(witness_t *w, actor_t *me) {
    w->is_removed = true;
    api_delete(me, config_map(), w->ns, w->name, NULL, w->tag + REMOVE);
}
