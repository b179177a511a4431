#include "actors/kubelet/plugins/plugin_registry.h"
#include "plugins/registration.pb-c.h"
#include "runtime/base/backoff.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/io/beneath.h"
#include <dirent.h>
#include <errno.h>
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    SOCKETS_MAX = 256,
    FOLDER_DEPTH_MAX = 4,
    CALL_TIMEOUT_MS = 10 * 1000,
};
static const backoff_t retry_backoff = {.first_ms = 500, .max_ms = 120 * 1000};
#define SERVICE "/pluginregistration.Registration/"

typedef enum {
    SOCKET_WAITS,    // until retry_at_ms
    SOCKET_ASKED,    // GetInfo is in progress
    SOCKET_HAS_INFO, // the next settle offers it
    SOCKET_OFFERED,  // its type decides
    SOCKET_NOTIFIED, // NotifyRegistrationStatus is in progress
    SOCKET_REGISTERED,
    SOCKET_FAILED,
} plugin_socket_stage_t;

typedef struct {
    plugin_t plugin; // first, so that a plugin leads to its socket
    plugin_registry_t *registry;
    char *path;
    struct stat about; // a new file at the same path is another plugin
    plugin_socket_stage_t stage;
    plugin_client_t *client;   // for the registration
    const plugin_type_t *type; // not NULL: on_gone is due
    arena_t arena;             // holds the next two, and the texts of `plugin`
    const Registration__PluginInfo *info;
    const char *error;
    int64_t retry_at_ms, backoff_ms;
    bool is_listed;  // the last scan has found it
    bool is_calling; // it is freed only after its call has ended
} plugin_socket_t;

struct plugin_registry {
    plugin_clients_t *pool;
    const plugin_type_t *const *types;
    char *folder;
    uint64_t timer_tag;
    int fd;
    VEC(plugin_socket_t *) sockets;
    bool needs_scan, is_dirty;
};

// ---- the folder ---------------------------------------------------------------------------------
static bool is_same_file(const struct stat *a, const struct stat *b) {
    return a->st_ino == b->st_ino && a->st_mtim.tv_sec == b->st_mtim.tv_sec &&
           a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

static void found_socket(plugin_registry_t *r, const char *path, const struct stat *about) {
    for (size_t i = 0; i < r->sockets.len; i++) {
        plugin_socket_t *s = r->sockets.at[i];
        if (!streq(s->path, path) || !is_same_file(&s->about, about)) continue;
        s->is_listed = true;
        return;
    }
    if (r->sockets.len >= SOCKETS_MAX) return;
    plugin_socket_t *s = NEW(plugin_socket_t);
    *s =
        (plugin_socket_t){.registry = r, .path = str_dup(path), .about = *about, .is_listed = true};
    vec_push(&r->sockets, s);
}

static bool watch_folder(const plugin_registry_t *r, const char *folder) {
    return inotify_add_watch(r->fd, folder, IN_CREATE | IN_DELETE | IN_MOVE | IN_ONLYDIR) >= 0;
}

// A socket may be a link. Links to folders are not followed: a few of them that lead back would
// make the scan endless.
static void scan(plugin_registry_t *r, const char *folder, int depth) {
    CLEANUP(close_fdp) int found = beneath_find(r->folder, folder + strlen(r->folder));
    const beneath_path_t checked = beneath_path(found);
    DIR *dir = found >= 0 && watch_folder(r, checked.text) ? opendir(checked.text) : NULL;
    if (!dir) return;
    for (const struct dirent *entry; (entry = readdir(dir));) {
        CLEANUP(free_charp) char *path = str_printf("%s/%s", folder, entry->d_name);
        struct stat about;
        if (entry->d_name[0] == '.' || fstatat(found, entry->d_name, &about, 0)) continue;
        if (S_ISSOCK(about.st_mode)) found_socket(r, path, &about);
        if (S_ISDIR(about.st_mode) && depth < FOLDER_DEPTH_MAX) scan(r, path, depth + 1);
    }
    closedir(dir);
}

// ---- the registration of one socket -------------------------------------------------------------
static plugin_socket_t *call_ended(uint64_t tag) {
    plugin_socket_t *s = (plugin_socket_t *)(uintptr_t)tag; // NOLINT(performance-no-int-to-ptr)
    s->is_calling = false;
    s->registry->is_dirty = true;
    return s;
}

static void call(plugin_socket_t *s, plugin_call_t call) {
    call.timeout_ms = CALL_TIMEOUT_MS;
    call.tag = (uintptr_t)s;
    s->is_calling = true;
    plugin_client_call(s->client, &call);
}

static void on_notified(actor_t *me, uint64_t tag, const plugin_reply_t *reply) {
    plugin_socket_t *s = call_ended(tag);
    if (reply->err && !s->error) s->error = arena_strdup(&s->arena, reply->message);
    s->stage = s->error ? SOCKET_FAILED : SOCKET_REGISTERED;
    plugin_client_close(&s->client);
    if (s->error) return;
    s->backoff_ms = 0;
    log_info(actor_address(me), "%s %s is registered", s->info->type, s->plugin.name);
}

static void notify(plugin_socket_t *s, const char *error) {
    if (s->stage != SOCKET_OFFERED || !s->client) return;
    s->stage = SOCKET_NOTIFIED;
    s->error = arena_strdup(&s->arena, error);
    Registration__RegistrationStatus status = {.base.descriptor =
                                                   &registration__registration_status__descriptor,
                                               .plugin_registered = !error,
                                               .error = or_empty(error)};
    call(s, (plugin_call_t){SERVICE "NotifyRegistrationStatus", &status.base,
                            &registration__registration_status_response__descriptor,
                            .on_done = on_notified});
}

void plugin_accept(plugin_t *plugin) { notify((plugin_socket_t *)plugin, NULL); }
void plugin_refuse(plugin_t *plugin, const char *reason) {
    notify((plugin_socket_t *)plugin, or_empty(reason));
}

static void offer(plugin_socket_t *s) {
    plugin_registry_t *r = s->registry;
    const Registration__PluginInfo *info = s->info;
    s->stage = SOCKET_OFFERED;
    for (const plugin_type_t *const *type = r->types; *type; type++)
        if (streq((*type)->name, info->type)) s->type = *type;
    if (!s->type) {
        notify(s, arena_printf(&s->arena, "plugins of the type \"%s\" are not known", info->type));
        return;
    }
    const char *endpoint = is_empty(info->endpoint) ? s->path : info->endpoint;
    if (has_prefix(endpoint, "unix://")) endpoint += strlen("unix://");
    s->plugin = (plugin_t){info->name, endpoint, info->supported_versions,
                           info->n_supported_versions, plugin_client_open(r->pool, endpoint)};
    s->type->on_offer(r->pool->me, &s->plugin);
}

static void on_info(actor_t *me, uint64_t tag, const plugin_reply_t *reply) {
    plugin_socket_t *s = call_ended(tag);
    s->stage = reply->err ? SOCKET_FAILED : SOCKET_HAS_INFO;
    if (reply->err)
        s->error = arena_strdup(&s->arena, reply->message);
    else
        s->info = msg_dup(&s->arena, reply->body);
}

static void ask(plugin_socket_t *s) {
    Registration__InfoRequest request = {.base.descriptor =
                                             &registration__info_request__descriptor};
    s->stage = SOCKET_ASKED;
    s->client = plugin_client_open(s->registry->pool, s->path);
    call(s, (plugin_call_t){SERVICE "GetInfo", &request.base,
                            &registration__plugin_info__descriptor, .on_done = on_info});
}

static void withdraw(plugin_socket_t *s) {
    plugin_client_close(&s->client);
    if (s->type) x_steal(&s->type)->on_gone(s->registry->pool->me, &s->plugin);
    plugin_client_close(&s->plugin.client);
}

static void retry_later(plugin_socket_t *s) {
    actor_t *me = s->registry->pool->me;
    // The socket of a plugin that was killed stays, so only the first failure is a warning.
    if (!s->backoff_ms) log_warn(actor_address(me), "register plugin %s: %s", s->path, s->error);
    withdraw(s);
    arena_done(&s->arena);
    s->error = NULL;
    s->stage = SOCKET_WAITS;
    s->backoff_ms = backoff_next_ms(retry_backoff, s->backoff_ms);
    s->retry_at_ms = actor_now_ms(me) + s->backoff_ms;
}

static void socket_destroy(plugin_socket_t *s) {
    arena_done(&s->arena);
    free(s->path);
    free(s);
}

// ---- the registry -------------------------------------------------------------------------------
static void drop_unlisted(plugin_registry_t *r) {
    for (size_t i = r->sockets.len; i-- > 0;) {
        plugin_socket_t *s = r->sockets.at[i];
        if (s->is_listed) continue;
        withdraw(s);
        s->about = (struct stat){0}; // no later scan may match it
        if (s->is_calling) continue;
        vec_remove(&r->sockets, i);
        socket_destroy(s);
    }
}

void plugin_registry_settle(plugin_registry_t *r) {
    if (!r->is_dirty) return;
    actor_t *me = r->pool->me;
    if (r->needs_scan) {
        for (size_t i = 0; i < r->sockets.len; i++) r->sockets.at[i]->is_listed = false;
        (void)!fs_make_dirs(r->folder, 0750, NULL); // again, if it was deleted
        scan(r, r->folder, 0);
    }
    r->is_dirty = r->needs_scan = false;
    drop_unlisted(r);
    int64_t next_ms = INT64_MAX;
    for (size_t i = 0; i < r->sockets.len; i++) {
        plugin_socket_t *s = r->sockets.at[i];
        if (!s->is_listed) continue;
        if (s->stage == SOCKET_HAS_INFO) offer(s);
        if (s->stage == SOCKET_FAILED) retry_later(s);
        if (s->stage == SOCKET_WAITS && s->retry_at_ms <= actor_now_ms(me)) ask(s);
        if (s->stage == SOCKET_WAITS && s->retry_at_ms < next_ms) next_ms = s->retry_at_ms;
    }
    if (next_ms != INT64_MAX) actor_timer(me, r->timer_tag, next_ms - actor_now_ms(me));
}

void plugin_registry_on_timer(plugin_registry_t *r) { r->is_dirty = true; }

void plugin_registry_on_fd(plugin_registry_t *r, int fd) {
    if (fd != r->fd) return;
    char events[4096];
    while (read(fd, events, sizeof events) > 0) {}
    r->is_dirty = r->needs_scan = true;
}

plugin_registry_t *plugin_registry_new(plugin_clients_t *pool, const char *folder,
                                       const plugin_type_t *const *types, uint64_t timer_tag,
                                       why_t *why) {
    if (fs_make_dirs(folder, 0750, why)) return NULL;
    plugin_registry_t r = {pool,
                           types,
                           .timer_tag = timer_tag,
                           .needs_scan = true,
                           .is_dirty = true,
                           .fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC)};
    if (r.fd < 0 || !watch_folder(&r, folder)) {
        why_errno(why, errno, "watch %s", folder);
        close_fdp(&r.fd);
        return NULL;
    }
    r.folder = str_dup(folder);
    actor_watch_fd(pool->me, r.fd, EPOLLIN);
    actor_settle_again(pool->me);
    return memcpy(NEW(plugin_registry_t), &r, sizeof r);
}

void plugin_registry_destroy(plugin_registry_t **registry) {
    plugin_registry_t *r = x_steal(registry);
    if (!r) return;
    for (size_t i = 0; i < r->sockets.len; i++) socket_destroy(r->sockets.at[i]);
    vec_done(&r->sockets);
    actor_unwatch_fd(r->pool->me, r->fd);
    close(r->fd);
    free(r->folder);
    free(r);
}
