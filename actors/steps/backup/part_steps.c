#include "actors/steps/backup/part_steps.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/shared/status/covered_volumes.h"
#include "actors/steps/backup/backup_part.h"
#include "actors/steps/backup/catalog_access.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { PAGE_BYTES = 1 << 20, CONTENT_MAX_BYTES = 1 << 30, LEFTOVER_S = 60 * 60 };

static const char *folder_of(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/" BACKUP_RESTORES_FOLDER, vars->data);
}

static const char *path_of(arena_t *arena, const topology_vars_t *vars, const char *name) {
    return arena_printf(arena, "%s/%.200s", folder_of(arena, vars), name);
}

// The verb leaves its variables there, which may have the password.
static const char *variables_of(arena_t *arena, const topology_vars_t *vars, const char *name) {
    return arena_printf(arena, "%s/backup-restore_%.192s.env", vars->run, name);
}

static err_t save_variables(arena_t *arena, const char *path, why_t *why) {
    text_t all = {.arena = arena};
    for (char **at = environ; *at; at++) text_addn(&all, *at, strlen(*at) + 1);
    return fs_replace_unsynced(path, text_str(&all), all.len, 0600, why);
}

static void load_variables(arena_t *arena, const char *path) {
    text_t all = {.arena = arena};
    if (fs_read(path, CONTENT_MAX_BYTES, &all, NULL)) return;
    for (char *at = all.at, *value; at && at < all.at + all.len; at = value + strlen(value) + 1) {
        value = at + strcspn(at, "=");
        if (*value) *value++ = 0;
        (void)setenv(at, value, true);
    }
}

static err_t write_content(arena_t *arena, const topology_vars_t *vars, const char *name,
                           const Steps__PartContent *content, why_t *why) {
    const bytes_t packed = msg_pack(arena, &content->base);
    const err_t err = fs_make_dirs(folder_of(arena, vars), 0700, why);
    return err ? err : fs_replace(path_of(arena, vars, name), packed.at, packed.len, 0600, why);
}

err_t part_steps_hand_over(arena_t *arena, const topology_vars_t *vars, const char *name,
                           const Steps__PartContent *content, why_t *why) {
    const err_t err = save_variables(arena, variables_of(arena, vars, name), why);
    return err ? err : write_content(arena, vars, name, content, why);
}

void part_steps_remove(arena_t *arena, const topology_vars_t *vars, const char *name) {
    (void)unlink(variables_of(arena, vars, name));
    (void)unlink(path_of(arena, vars, name));
}

// ---- steps --------------------------------------------------------------------------------------
static bool is_running(const admin_list_t *restores, const char *name) {
    for (size_t i = 0; i < restores->len; i++) {
        const operation_t *op = (const operation_t *)restores->at[i];
        if (!operation_has_ended(op) && streq(operation_part_name(op), name)) return true;
    }
    return false;
}

// A restore may have ended while this master was away. A verb writes its file before its object.
static void remove_leftovers(arena_t *arena, const topology_vars_t *vars) {
    CLEANUP(client_destroy) client_t *client = NULL;
    admin_list_t all = {0};
    why_t why;
    if (admin_connect(vars, 0, &client, &why) ||
        admin_list(client, arena, &restore_kind, NULL, "", &all, &why))
        return;
    DIR *folder = opendir(folder_of(arena, vars));
    struct stat file;
    for (const struct dirent *e; folder && (e = readdir(folder));)
        if (!is_running(&all, e->d_name) && !stat(path_of(arena, vars, e->d_name), &file) &&
            S_ISREG(file.st_mode) && file.st_mtime < time(NULL) - LEFTOVER_S)
            part_steps_remove(arena, vars, e->d_name);
    if (folder) closedir(folder);
}

static err_t read_content(const node_step_t *step, const topology_vars_t *vars,
                          Steps__PartContent **ret, why_t *why) {
    const char *path = path_of(step->arena, vars, step->request->part->name);
    text_t packed = {.arena = step->arena};
    const err_t err = fs_is_missing(path) ? ERR_OK : fs_read(path, CONTENT_MAX_BYTES, &packed, why);
    if (err) return err;
    *ret = msg_unpack_view(step->arena, &steps__part_content__descriptor,
                           (bytes_t){(const uint8_t *)text_str(&packed), packed.len});
    return *ret ? ERR_OK : why_set(why, ERR_CORRUPT, "%s is damaged", path);
}

static err_t open_location(const node_step_t *step, const topology_vars_t *vars, const char *typed,
                           location_t *ret, why_t *why) {
    backup_config_t config = {.location = typed};
    const err_t err = *typed ? ERR_OK : backup_config_read(step->arena, vars, &config, why);
    if (err) return err;
    if (is_empty(config.location))
        return why_set(why, ERR_USAGE, "this master has no backupLocation");
    Operations__OpenResult *result = NODE_STEP_RESULT(step, open);
    result->repository = volume_coverage_place(step->arena, config.location);
    const char *expected = step->request->part->repository;
    if (*expected && !streq(expected, result->repository))
        return why_set(why, ERR_CONFLICT,
                       "this master has another backupLocation than this restore");
    return location_open(step->arena, vars, config.location, ret, why);
}

static err_t open_part(const node_step_t *step, const location_t *l,
                       const Steps__PartContent *content, why_t *why) {
    const Steps__Part *part = step->request->part;
    backup_part_t found = {.location = l,
                           .ns = part->namespace_,
                           .claim = *part->claim ? part->claim : NULL,
                           .choice = {.backup = part->backup,
                                      .before_ms = part->before_ms,
                                      .has_time = part->has_time}};
    remove_leftovers(step->arena, l->vars);
    Operations__OpenResult *result = NODE_STEP_RESULT(step, open);
    result->timemillis = content->made_ms;
    result->backup = content->backup;
    if (content->made_ms || !*part->namespace_) return ERR_OK;
    const err_t err = backup_part_find(&found, why);
    if (err) return err;
    result->timemillis = found.content->made_ms;
    result->backup = found.content->backup;
    result->earliermillis = found.claim ? 0 : backup_part_earlier_namespace_ms(&found);
    return write_content(step->arena, l->vars, part->name, found.content, why);
}

static err_t read_page(const node_step_t *step, Steps__PartContent *content, why_t *why) {
    const int64_t first = step->request->part->first;
    size_t len = 0, bytes = 0;
    if (!content->made_ms || first < 0 || (size_t)first > content->n_objects)
        return why_set(why, ERR_NOT_FOUND, "the objects of this restore are gone from this master");
    const size_t left = content->n_objects - (size_t)first;
    if (left) content->objects += first;
    while (len < left && bytes < PAGE_BYTES)
        bytes += msg_packed_size(&content->objects[len++]->base);
    content->n_objects = len;
    content->has_more = len < left;
    content->location = "";
    step->report->part = content;
    return ERR_OK;
}

static err_t run_step(const node_step_t *step, const topology_vars_t *vars, why_t *why) {
    const Steps__Step__Action action = step->request->action;
    const char *name = step->request->part->name;
    Steps__PartContent *content = NULL;
    location_t location = {0};
    if (!*name || *name == '.' || strchr(name, '/'))
        return why_set(why, ERR_MALFORMED, "the step names no restore");
    if (action == STEPS__STEP__ACTION__CLOSE_PART) {
        part_steps_remove(step->arena, vars, name);
        return ERR_OK;
    }
    err_t err = read_content(step, vars, &content, why);
    if (err) return err;
    if (action == STEPS__STEP__ACTION__READ_PART) return read_page(step, content, why);
    load_variables(step->arena, variables_of(step->arena, vars, name));
    err = open_location(step, vars, content->location, &location, why);
    if (err) return err;
    assert(location.vars);
    if (action == STEPS__STEP__ACTION__OPEN_PART) return open_part(step, &location, content, why);
    if (action != STEPS__STEP__ACTION__GRANT_ACCESS)
        return why_set(why, ERR_UNHANDLED, "this release has no step %d", (int)action);
    step->report->access = location_access(&location, step->request);
    catalog_access_for_fetch(step, &location);
    return ERR_OK;
}

// The controller can then distinguish a refusal of this master from a failure of the volume's node.
err_t part_steps_run(const node_step_t *step, const topology_vars_t *vars, why_t *why) {
    const err_t err = run_step(step, vars, why);
    return err && step->request->action == STEPS__STEP__ACTION__GRANT_ACCESS ? ERR_FORBIDDEN : err;
}
