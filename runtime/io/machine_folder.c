#include "runtime/io/machine_folder.h"
#include "runtime/base/log.h"
#include "runtime/base/map.h"
#include "runtime/io/config_tree.h"
#include "runtime/io/files.h"
#include <errno.h>
#include <pthread.h>
#include <sys/inotify.h>
#include <unistd.h>

// Neither IN_CREATE nor IN_MODIFY: a file is read when its writer has closed it.
enum {
    FILE_EVENTS = IN_CLOSE_WRITE | IN_MOVED_TO | IN_MOVED_FROM | IN_DELETE | IN_ATTRIB,
    FOLDER_EVENTS = IN_DELETE_SELF | IN_MOVE_SELF | IN_IGNORED,
};

// A file of the folder.
typedef struct {
    arena_t arena;        // of `good`
    machine_entry_t good; // as last read without a mistake; name NULL: never
    char *mistake;        // as last logged; owned; NULL: none
} folder_machine_t;

// What other threads see. Immutable; replaced as a whole.
typedef struct {
    arena_t arena;
    machine_entry_t *at; // sorted by name
    size_t len;
} machine_view_t;

struct machine_folder {
    char *path;
    int inotify_fd, watch; // -1: none
    map_t records;         // machine's name → folder_machine_t *, owned
    char *mistake;         // of the folder itself, as last logged
    pthread_rwlock_t lock; // of the view
    machine_view_t view;
    _Atomic uint64_t version;
};

// ---- files --------------------------------------------------------------------------------------
static void record_free(folder_machine_t *r) {
    arena_done(&r->arena);
    free(r->mistake);
    free(r);
}

// A mistake is logged once, and again when it has become another one.
static void log_mistake(char **last, const char *mistake, const char *consequence) {
    if (*last && streq(*last, mistake)) return;
    free(*last);
    *last = str_dup(mistake);
    log_warn("machines", "%s; %s", mistake, consequence);
}

static bool is_same_machine(const machine_entry_t *a, const machine_entry_t *b) {
    return a->role == b->role && streq(a->address, b->address) &&
           streq(a->moved_from, b->moved_from) && streq(a->public_key, b->public_key) &&
           streq(a->second_key, b->second_key);
}

static err_t read_file(const machine_folder_t *f, const char *name, arena_t *arena,
                       machine_entry_t *ret, why_t *why) {
    CLEANUP(free_charp) char *file = str_printf("%s/%s.cert", f->path, name);
    CLEANUP(free_charp) char *text = NULL;
    size_t len;
    err_t e = config_load_file(file, &text, &len, why);
    return e ? e : machine_parse(arena, file, text, ret, why);
}

// True: the machine came, changed or went.
static bool look_at_file(machine_folder_t *f, const char *name) {
    folder_machine_t *r = map_get(&f->records, name);
    machine_entry_t now;
    arena_t arena = {0};
    why_t why;
    err_t e = read_file(f, name, &arena, &now, &why);
    if (e == ERR_NOT_FOUND) {
        arena_done(&arena);
        bool was_known = r && r->good.name;
        if (r) record_free(map_remove(&f->records, name));
        return was_known;
    }
    if (!r) {
        r = NEW(folder_machine_t);
        map_put(&f->records, name, r);
    }
    if (e) {
        log_mistake(&r->mistake, why.text,
                    r->good.name ? "the machine stays as it was until the file is right"
                                 : "the machine is not known until the file is right");
        arena_done(&arena);
        return false;
    }
    free_charp(&r->mistake);
    bool is_news = !r->good.name || !is_same_machine(&r->good, &now);
    arena_done(&r->arena);
    r->arena = arena;
    r->good = now;
    return is_news;
}

// The name of the machine that a file is about. In the arena; NULL: it is none of ours.
static const char *machine_of(arena_t *arena, const char *file) {
    if (!has_suffix(file, ".cert") || file[0] == '.') return NULL;
    return arena_strndup(arena, file, strlen(file) - strlen(".cert"));
}

// Every file that there is, and every one that there was.
static err_t look_at_all(machine_folder_t *f, bool *ret_changed, why_t *why) {
    arena_t arena = {0};
    const char **files;
    size_t len;
    err_t e = files_list(files_real(), f->path, &arena, &files, &len, why);
    const char **known = map_sorted_keys(&f->records);
    size_t known_len = e ? 0 : map_len(&f->records);
    for (size_t i = 0; i < known_len; i++) known[i] = arena_strdup(&arena, known[i]);
    for (size_t i = 0; i < known_len; i++) *ret_changed |= look_at_file(f, known[i]);
    free(known);
    for (size_t i = 0; !e && i < len; i++) {
        const char *name = machine_of(&arena, files[i]);
        if (name && !map_get(&f->records, name)) *ret_changed |= look_at_file(f, name);
    }
    arena_done(&arena);
    return e;
}

// ---- events -------------------------------------------------------------------------------------
static void watch_folder(machine_folder_t *f) {
    if (f->inotify_fd < 0) f->inotify_fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    if (f->inotify_fd >= 0 && f->watch < 0)
        f->watch = inotify_add_watch(f->inotify_fd, f->path,
                                     FILE_EVENTS | IN_DELETE_SELF | IN_MOVE_SELF | IN_ONLYDIR);
}

static void unwatch_folder(machine_folder_t *f) {
    if (f->watch >= 0) inotify_rm_watch(f->inotify_fd, f->watch); // fails if the folder is gone
    f->watch = -1;
}

// Looks at the files that events name. *ret_all: events were lost, or are about the folder itself.
static bool take_events(machine_folder_t *f, bool *ret_all) {
    alignas(struct inotify_event) char events[16 * 1024];
    arena_t arena = {0};
    bool changed = false;
    ssize_t len;
    while (f->inotify_fd >= 0 && (len = read(f->inotify_fd, events, sizeof events)) > 0)
        for (const char *at = events; at < events + len;) {
            const struct inotify_event *event = (const struct inotify_event *)at;
            at += sizeof *event + event->len;
            bool is_of_watch = event->wd == f->watch; // not a late one of a watch that was removed
            if (event->mask & IN_Q_OVERFLOW) *ret_all = true;
            if (is_of_watch && (event->mask & FOLDER_EVENTS)) {
                *ret_all = true;
                unwatch_folder(f);
            }
            const char *name = event->len ? machine_of(&arena, event->name) : NULL;
            if (name && is_of_watch) changed |= look_at_file(f, name);
        }
    arena_done(&arena);
    return changed;
}

// ---- what other threads see ---------------------------------------------------------------------
static void publish(machine_folder_t *f) {
    machine_view_t view = {0};
    const char **names = map_sorted_keys(&f->records);
    view.at = ARENA_ARRAY(&view.arena, machine_entry_t, map_len(&f->records) + 1);
    for (size_t i = 0; i < map_len(&f->records); i++) {
        const folder_machine_t *r = map_get(&f->records, names[i]);
        if (!r->good.name) continue;
        machine_entry_t *m = &view.at[view.len++];
        *m = r->good;
        m->name = arena_strdup(&view.arena, m->name);
        m->address = arena_strdup(&view.arena, m->address);
        m->moved_from = arena_strdup(&view.arena, m->moved_from);
    }
    free(names);
    pthread_rwlock_wrlock(&f->lock);
    machine_view_t old = f->view;
    f->view = view;
    f->version++;
    pthread_rwlock_unlock(&f->lock);
    arena_done(&old.arena);
}

static err_t look(machine_folder_t *f, bool all, why_t *why) {
    bool changed = take_events(f, &all);
    err_t e = ERR_OK;
    all |= f->watch < 0;
    if (all) {
        watch_folder(f); // before the files are read: what changes from now on is an event
        e = look_at_all(f, &changed, why);
    }
    if (changed) publish(f);
    return e;
}

bool machine_folder_look(machine_folder_t *f) {
    uint64_t before = f->version;
    why_t why;
    if (look(f, false, &why))
        log_mistake(&f->mistake, why.text, "the machines stay as they were");
    else
        free_charp(&f->mistake);
    return f->version != before;
}

// ---- life ---------------------------------------------------------------------------------------
err_t machine_folder_open(const char *path, machine_folder_t **ret_folder, why_t *why) {
    machine_folder_t *f = NEW(machine_folder_t);
    f->path = str_dup(path);
    f->inotify_fd = f->watch = -1;
    pthread_rwlock_init(&f->lock, NULL);
    err_t e = look(f, true, why);
    if (e)
        machine_folder_close(&f);
    else
        *ret_folder = f;
    return e;
}

void machine_folder_close(machine_folder_t **folder) {
    machine_folder_t *f = x_steal(folder);
    if (!f) return;
    size_t at = 0;
    const char *name;
    void *record;
    while (map_next(&f->records, &at, &name, &record)) record_free(record);
    map_done(&f->records);
    if (f->inotify_fd >= 0) close(f->inotify_fd);
    arena_done(&f->view.arena);
    pthread_rwlock_destroy(&f->lock);
    free(f->mistake);
    free(f->path);
    free(f);
}

int machine_folder_fd(const machine_folder_t *f) { return f->inotify_fd; }
bool machine_folder_needs_look(const machine_folder_t *f) { return f->watch < 0; }

size_t machine_folder_list(const machine_folder_t *f, const machine_entry_t **ret_machines) {
    *ret_machines = f->view.at;
    return f->view.len;
}

// ---- any thread ---------------------------------------------------------------------------------
const char *machine_folder_path(const machine_folder_t *f) { return f->path; }
uint64_t machine_folder_version(const machine_folder_t *f) { return f->version; }

static int by_name(const void *name, const void *machine) {
    return strcmp(name, ((const machine_entry_t *)machine)->name);
}

// Under the lock.
static const machine_entry_t *find(const machine_folder_t *f, const char *name) {
    if (!f->view.len) return NULL;
    return bsearch(name, f->view.at, f->view.len, sizeof *f->view.at, by_name);
}

bool machine_folder_role(machine_folder_t *f, const char *name, machine_role_t *ret_role) {
    pthread_rwlock_rdlock(&f->lock);
    const machine_entry_t *m = find(f, name);
    if (m) *ret_role = m->role;
    pthread_rwlock_unlock(&f->lock);
    return m;
}

void machine_folder_second_key(machine_folder_t *f, const char *name,
                               char ret_key[static MACHINE_KEY_SIZE]) {
    pthread_rwlock_rdlock(&f->lock);
    const machine_entry_t *m = find(f, name);
    snprintf(ret_key, MACHINE_KEY_SIZE, "%s", m ? m->second_key : "");
    pthread_rwlock_unlock(&f->lock);
}

static bool has_key(const machine_entry_t *m, const char *key) {
    return *key && (streq(m->public_key, key) || streq(m->second_key, key));
}

static void print_proof(char out[static MACHINE_PROOF_SIZE], const machine_entry_t *m,
                        const char *key) {
    snprintf(out, MACHINE_PROOF_SIZE, "%s %s", machine_role_text(m->role), key);
}

char *machine_folder_owner(machine_folder_t *f, const char *public_key,
                           char ret_proof[static MACHINE_PROOF_SIZE]) {
    const machine_entry_t *owner = NULL;
    char *name = NULL;
    pthread_rwlock_rdlock(&f->lock);
    for (size_t i = 0; i < f->view.len; i++) {
        const machine_entry_t *m = &f->view.at[i];
        if (has_key(m, public_key) && (!owner || m->role < owner->role)) owner = m;
    }
    if (owner) {
        name = str_dup(owner->name);
        print_proof(ret_proof, owner, public_key);
    }
    pthread_rwlock_unlock(&f->lock);
    return name;
}

bool machine_folder_proves(machine_folder_t *f, const char *name, const char *proof) {
    const char *space = strchr(proof, ' '), *key = space ? space + 1 : "";
    char now[MACHINE_PROOF_SIZE] = "";
    pthread_rwlock_rdlock(&f->lock);
    const machine_entry_t *m = find(f, name);
    if (m && has_key(m, key)) print_proof(now, m, key);
    pthread_rwlock_unlock(&f->lock);
    return *now && streq(now, proof);
}
