#include "actors/machine/membership/machine_files.h"
#include "runtime/base/fs.h"
#include "runtime/io/machine_file.h"
#include <dirent.h>
#include <errno.h>
#include <unistd.h>

enum { FILE_MAX_BYTES = 16 << 10 };
// By this line a file is known as one that follows its object.
#define KEPT "#  Follows the object Machine of this name: changes here are undone.\n"

// ---- reading ------------------------------------------------------------------------------------
static void read_one(arena_t *arena, const char *dir, const char *name, known_machine_t *ret) {
    const char *path = arena_printf(arena, "%s/%s.cert", dir, name);
    *ret = (known_machine_t){
        .name = name, .role = "", .address = "", .public_key = "", .moved_from = ""};
    machine_entry_t entry;
    why_t why;
    char *text = arena_alloc(arena, FILE_MAX_BYTES + 1);
    if (!fs_read_start(path, text, FILE_MAX_BYTES + 1)) return;
    ret->is_kept = strstr(text, KEPT) != NULL;
    if (machine_parse(arena, path, text, &entry, &why)) return;
    ret->role = machine_role_text(entry.role);
    ret->address = or_empty(entry.address);
    ret->moved_from = entry.moved_from;
    ret->public_key = arena_strdup(arena, entry.public_key);
    ret->second_key = arena_strdup(arena, entry.second_key);
}

err_t machine_files_read_one(arena_t *arena, const char *dir, const char *name,
                             known_machine_t *ret_file, why_t *why) {
    read_one(arena, dir, name, ret_file);
    if (*ret_file->role && !strchr(name, '/')) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND, "%s/%s.cert is missing or damaged", dir, name);
}

err_t machine_files_read(arena_t *arena, const char *dir, known_machine_t **ret_files,
                         size_t *ret_len, why_t *why) {
    struct dirent **names = NULL;
    int count = scandir(dir, &names, NULL, alphasort);
    if (count < 0 && errno != ENOENT) return why_errno(why, errno, "%s", dir);
    *ret_files = ARENA_ARRAY(arena, known_machine_t, (size_t)(count > 0 ? count : 0) + 1);
    *ret_len = 0;
    for (int i = 0; i < count; i++) {
        const char *name = names[i]->d_name;
        if (*name != '.' && has_suffix(name, ".cert"))
            read_one(arena, dir, arena_strndup(arena, name, strlen(name) - strlen(".cert")),
                     &(*ret_files)[(*ret_len)++]);
        free(names[i]);
    }
    free(names);
    return ERR_OK;
}

// ---- writing ------------------------------------------------------------------------------------
static err_t print_file(text_t *out, const known_machine_t *m, why_t *why) {
    machine_entry_t entry = {.name = m->name, .address = m->address, .moved_from = m->moved_from};
    if (!machine_role_parse(m->role, &entry.role))
        return why_set(why, ERR_INVALID, "role \"%s\" is not known to this release", m->role);
    snprintf(entry.public_key, sizeof entry.public_key, "%s", m->public_key);
    snprintf(entry.second_key, sizeof entry.second_key, "%s", or_empty(m->second_key));
    err_t err = machine_check(&entry, why);
    if (err) return err;
    if (m->is_kept) text_add(out, KEPT);
    machine_print(out, &entry);
    return ERR_OK;
}

static err_t write_file(const char *dir, const known_machine_t *m, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s.cert", dir, m->name);
    text_t text = TEXT_HEAP;
    err_t err = print_file(&text, m, why);
    if (!err) err = fs_make_dirs(dir, 0755, why);
    if (!err) err = fs_replace(path, text.at, text.len, 0644, why);
    text_done(&text);
    return err;
}

err_t machine_files_write(const char *dir, const known_machine_t *m, why_t *why) {
    known_machine_t kept = *m;
    kept.is_kept = true;
    return write_file(dir, &kept, why);
}

err_t machine_files_move(const char *dir, const known_machine_t *file, const char *address,
                         why_t *why) {
    known_machine_t moved = *file;
    if (streq(file->address, address)) return ERR_OK;
    moved.address = address;
    if (is_empty(file->moved_from)) moved.moved_from = file->address;
    return write_file(dir, &moved, why);
}

err_t machine_files_remove(const char *dir, const char *name, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s.cert", dir, name);
    return unlink(path) < 0 && errno != ENOENT ? why_errno(why, errno, "remove %s", path) : ERR_OK;
}
