#include "actors/proxy/ingress/certificate_files.h"
#include "actors/proxy/ingress/former_certificates.h"
#include "actors/proxy/ingress/haproxy_process.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/crypto/server_pair.h"
#include <dirent.h>
#include <unistd.h>

enum { BATCH_MAX = 32, FIRST_LINE_MAX_BYTES = 512, TRIAL_TIMEOUT_MS = 30 * 1000 };

typedef struct {
    char id[SERVER_PAIR_ID_BYTES];        // of the file; "": there is none
    char wanted_id[SERVER_PAIR_ID_BYTES]; // "": it is not listed
    char tried_id[SERVER_PAIR_ID_BYTES];  // of the file that awaits its trial; "": there is none
    uint64_t ask_id;                      // 0: no fetch is open
    int unlisted_s;
    bool is_rejected;
    text_t names; // in the certificate of `id`, once they have been read
} secret_file_t;

static char *path_of(const certificate_files_t *files, const char *id) {
    return str_printf("%s/" HAPROXY_CERTIFICATES "/%s.pem", files->folder, id);
}

static char *untried_path_of(const certificate_files_t *files, const char *id) {
    return str_printf("%s/" HAPROXY_CERTIFICATES "/%s.new", files->folder, id);
}

static secret_file_t *entry_of(certificate_files_t *files, const char *key) {
    secret_file_t *file = map_get(&files->secrets, key);
    if (!file) map_put(&files->secrets, key, file = NEW(secret_file_t));
    return file;
}

// `id` is that of the next file, or "". The present one is deleted later.
static void replace(certificate_files_t *files, secret_file_t *file, const char *id) {
    if (*file->id) map_put(&files->replaced, file->id, files);
    map_remove(&files->replaced, id);
    snprintf(file->id, sizeof file->id, "%.*s", SERVER_PAIR_ID_BYTES - 1, id);
    file->is_rejected = false;
    text_done(&file->names);
    files->has_changed = true;
}

void certificate_files_delete_replaced(certificate_files_t *files) {
    const char *id;
    void *value;
    for (size_t at = 0; map_next(&files->replaced, &at, &id, &value);) {
        char *path CLEANUP(free_charp) = path_of(files, id);
        unlink(path);
    }
    map_done(&files->replaced);
}

void certificate_files_init(certificate_files_t *files, const char *folder, uint64_t tag) {
    *files = (certificate_files_t){folder, tag};
    child_init(&files->trial, tag + 1);
    char *certificates CLEANUP(free_charp) = str_printf("%s/" HAPROXY_CERTIFICATES, folder);
    DIR *dir = opendir(certificates);
    for (struct dirent *entry; dir && (entry = readdir(dir));) {
        char *path CLEANUP(free_charp) = str_printf("%s/%s", certificates, entry->d_name);
        char line[FIRST_LINE_MAX_BYTES];
        if (!has_suffix(path, ".pem") || !fs_read_start(path, line, sizeof line) ||
            !has_prefix(line, "# ")) {
            unlink(path); // left by an interrupted write or trial
            continue;
        }
        line[strcspn(line, "\n")] = 0;
        replace(files, entry_of(files, line + strlen("# ")), entry->d_name);
    }
    if (dir) closedir(dir);
}

void certificate_files_done(certificate_files_t *files, actor_t *me) {
    void *file;
    for (size_t at = 0; map_next(&files->secrets, &at, NULL, &file);) {
        text_done(&((secret_file_t *)file)->names);
        free(file);
    }
    map_done(&files->secrets);
    map_done(&files->rejected);
    map_done(&files->replaced);
    child_done(&files->trial, me);
    *files = (certificate_files_t){files->folder, files->tag};
    child_init(&files->trial, files->tag + 1);
}

// ---- fetching -----------------------------------------------------------------------------------

static void read_list(certificate_files_t *files, const Core__ConfigMap *list) {
    for (size_t i = 0; list && i < list->n_data; i++) {
        const char *key = or_empty(list->data[i]->value);
        if (strchr(key, '/') && !strchr(or_empty(list->data[i]->key), '.'))
            snprintf(entry_of(files, key)->wanted_id, SERVER_PAIR_ID_BYTES, "%s",
                     or_empty(list->data[i]->key));
    }
}

// With `namespaces`, it fetches one Secret of each namespace.
static void fetch_missing(certificate_files_t *files, actor_t *me, map_t *namespaces) {
    const char *key;
    void *value;
    for (size_t at = 0;
         files->fetching < BATCH_MAX && map_next(&files->secrets, &at, &key, &value);) {
        secret_file_t *file = value;
        if (file->ask_id || !*file->wanted_id || streq(file->id, file->wanted_id)) continue;
        const char *name = strchr(key, '/') + 1;
        const char *ns = arena_strndup(actor_arena(me), key, (size_t)(name - 1 - key));
        if (namespaces && map_put(namespaces, ns, file)) continue;
        file->ask_id = api_get(me, &secret_kind, ns, name, files->tag);
        files->fetching++;
    }
}

void certificate_files_sync(certificate_files_t *files, actor_t *me, const Core__ConfigMap *list,
                            const Core__ConfigMap *of_gateways) {
    const char *key;
    void *value;
    for (size_t at = 0; map_next(&files->secrets, &at, NULL, &value);)
        *((secret_file_t *)value)->wanted_id = 0;
    read_list(files, list);
    read_list(files, of_gateways);
    files->has_unlisted = false;
    for (size_t at = 0; map_next(&files->secrets, &at, &key, &value);) {
        secret_file_t *file = value;
        if (*file->wanted_id) file->unlisted_s = 0;
        if (*file->wanted_id || file->ask_id || *file->tried_id) continue;
        if (*file->id && file->unlisted_s < FORMER_CERTIFICATES_WAIT_S) {
            files->has_unlisted = true;
            continue;
        }
        replace(files, file, "");
        free(map_remove(&files->secrets, key));
    }
    if (certificate_files_is_busy(files)) return;
    CLEANUP(map_done) map_t namespaces = {0};
    fetch_missing(files, me, &namespaces);
    fetch_missing(files, me, NULL);
}

void certificate_files_tick(certificate_files_t *files) {
    void *value;
    for (size_t at = 0; map_next(&files->secrets, &at, NULL, &value);) {
        secret_file_t *file = value;
        file->unlisted_s += !*file->wanted_id;
    }
}

static err_t store(certificate_files_t *files, secret_file_t *file, const char *key,
                   const Core__Secret *secret, why_t *why) {
    char id[SERVER_PAIR_ID_BYTES];
    text_t pem CLEANUP(text_done) = TEXT_HEAP;
    server_pair_id(secret, id);
    if (!streq(id, file->wanted_id)) return why_set(why, ERR_CONFLICT, "it has changed again");
    char *path CLEANUP(free_charp) = untried_path_of(files, id);
    text_addf(&pem, "# %s\n", key);
    err_t err = server_pair_from_secret(secret, &pem, why);
    if (!err) err = haproxy_process_make_folder(files->folder, why);
    if (!err) err = fs_replace_unsynced(path, pem.at, pem.len, 0600, why);
    if (err) return err;
    memcpy(file->tried_id, id, sizeof id);
    files->has_untried = true;
    return ERR_OK;
}

bool certificate_files_fetched(certificate_files_t *files, actor_t *me, const message_t *msg,
                               const Api__Reply *reply) {
    const char *key;
    void *value, *secret;
    for (size_t at = 0; map_next(&files->secrets, &at, &key, &value);) {
        secret_file_t *file = value;
        if (file->ask_id != msg->in_reply_to) continue;
        file->ask_id = 0;
        files->fetching--;
        if (!reply || api_reply_object(actor_arena(me), reply, &secret_kind, &secret)) return false;
        why_t why;
        err_t err = store(files, file, key, secret, &why);
        if (err && err != ERR_CONFLICT) log_warn(actor_address(me), "Secret %s: %s", key, why.text);
        return !err;
    }
    return true;
}

// ---- trying -------------------------------------------------------------------------------------

// Without its file, the certificate is tried again after a restart.
static void reject(certificate_files_t *files, const char *key, secret_file_t *file) {
    char *path CLEANUP(free_charp) = path_of(files, file->id);
    unlink(path);
    file->is_rejected = files->has_changed = true;
    map_put(&files->rejected, key, files);
}

// If the check itself has failed, `errors` names no certificate. HAProxy's start then shows why.
static void end_trial(certificate_files_t *files, const char *errors) {
    const char *key;
    void *value;
    for (size_t at = 0; map_next(&files->secrets, &at, &key, &value);) {
        secret_file_t *file = value;
        if (!*file->tried_id) continue;
        char *from CLEANUP(free_charp) = untried_path_of(files, file->tried_id);
        char *to CLEANUP(free_charp) = path_of(files, file->tried_id);
        bool is_refused = strstr(errors, file->tried_id);
        if (is_refused) unlink(from);
        if (is_refused || rename(from, to) == 0) replace(files, file, file->tried_id);
        if (is_refused) reject(files, key, file);
        *file->tried_id = 0;
    }
    files->has_untried = false;
}

void certificate_files_try(certificate_files_t *files, actor_t *me) {
    if (!files->has_untried || files->fetching || child_is_running(&files->trial)) return;
    text_t lines = {.arena = actor_arena(me)};
    void *value;
    for (size_t at = 0; map_next(&files->secrets, &at, NULL, &value);) {
        const secret_file_t *file = value;
        if (!*file->tried_id) continue;
        char *path CLEANUP(free_charp) = untried_path_of(files, file->tried_id);
        text_addf(&lines, "  bind :443 ssl crt %s\n", path); // a check binds nothing
    }
    why_t why;
    const char *const *argv =
        haproxy_process_prepare_trial(actor_arena(me), files->folder, text_str(&lines));
    if (!argv || child_start(&files->trial, me, argv, (bytes_t){0}, TRIAL_TIMEOUT_MS, &why))
        end_trial(files, "");
}

// Warnings may name a certificate, too.
static bool on_child(certificate_files_t *files, child_state_t state) {
    if (state != CHILD_DONE) return false;
    text_t alerts CLEANUP(text_done) = TEXT_HEAP;
    for (const char *at = text_str(&files->trial.errors); (at = strstr(at, "[ALERT]")); at++)
        text_addn(&alerts, at, strcspn(at, "\n"));
    end_trial(files, text_str(&alerts));
    return true;
}

bool certificate_files_on_fd(certificate_files_t *files, actor_t *me, int fd) {
    return child_is_running(&files->trial) && on_child(files, child_ready(&files->trial, me, fd));
}

bool certificate_files_on_timer(certificate_files_t *files, actor_t *me, uint64_t tag) {
    return child_is_running(&files->trial) && on_child(files, child_timer(&files->trial, me, tag));
}

bool certificate_files_is_busy(const certificate_files_t *files) {
    return files->fetching || files->has_untried;
}

// ---- using --------------------------------------------------------------------------------------

const char *certificate_files_id(const certificate_files_t *files, const char *key) {
    const secret_file_t *file = map_get(&files->secrets, key);
    return file && *file->id && !file->is_rejected ? file->id : NULL;
}

void certificate_files_read_names(const char *path, text_t *names) {
    text_t pem CLEANUP(text_done) = TEXT_HEAP;
    if (!fs_read(path, (size_t)2 * SERVER_PAIR_MAX_BYTES, &pem, NULL))
        server_pair_names(bytes_of_str(text_str(&pem)), names);
    text_addc(names, ' ');
}

const char *certificate_files_names(certificate_files_t *files, const char *key) {
    secret_file_t *file = map_get(&files->secrets, key);
    if (file && !file->names.len) {
        char *path CLEANUP(free_charp) = path_of(files, file->id);
        certificate_files_read_names(path, &file->names);
    }
    return file ? file->names.at : "";
}

bool certificate_files_reject(certificate_files_t *files, const char *errors) {
    bool has_found = false;
    const char *key;
    void *value;
    for (size_t at = 0; map_next(&files->secrets, &at, &key, &value);) {
        secret_file_t *file = value;
        if (!*file->id || file->is_rejected || !strstr(errors, file->id)) continue;
        reject(files, key, file);
        has_found = true;
    }
    return has_found;
}
