#include "actors/shared/restic/restic_examine.h"
#include "actors/shared/restic/restic_snapshots.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <sys/mman.h>
#include <unistd.h>

#define CATALOG_NAME "catalog"
#define SIZE_KEY     "\"total_size\":"

enum { CATALOG_MAX_BYTES = 1 << 30 };

err_t restic_examine_id(const restic_t *r, const char **ret_id, why_t *why) {
    restic_result_t result;
    node_t *json;
    err_t err = restic_run(r, RESTIC_WORDS("cat", "config", "--no-lock"), &result, why);
    if (err) return err;
    const char *text = or_empty(strchr(result.output, '{'));
    err = node_parse_json(r->arena, text, strlen(text), SIZE_MAX, &json, why);
    if (err || is_empty(node_get_str(json, "id")))
        return why_set(why, ERR_IO, "restic cat config prints no id");
    *ret_id = node_get_str(json, "id");
    return ERR_OK;
}

err_t restic_examine_size(const restic_t *r, const char *id, int64_t *ret_bytes, why_t *why) {
    restic_result_t result;
    const err_t err =
        restic_run(r, RESTIC_WORDS("stats", "--no-lock", "--json", id ? id : "--mode=raw-data"),
                   &result, why);
    const char *size = strstr(result.output, SIZE_KEY);
    if (err) return err;
    if (!size || strstr(result.warnings, "Ignoring "))
        return why_set(why, ERR_IO, "restic stats prints no size");
    *ret_bytes = strtoll(size + strlen(SIZE_KEY), NULL, 10);
    return ERR_OK;
}

// restic's last line only says that there were errors, and some are on its standard output.
static err_t check(const restic_t *r, const char *option, why_t *why) {
    restic_result_t result;
    const err_t err = restic_run(r, RESTIC_WORDS("check", "--no-lock", option), &result, why);
    if (!err && strstr(result.output, "no errors were found")) return ERR_OK;
    if (!err) return why_set(why, ERR_IO, "restic check has ended without a result");
    if (err == ERR_TIMEOUT || !strstr(result.warnings, "contains errors")) return err;
    return why_set(why, ERR_CORRUPT, "restic check finds errors, such as \"%.*s\"",
                   (int)(strcspn(result.warnings, "\n") < 200 ? strcspn(result.warnings, "\n")
                                                              : 200),
                   result.warnings);
}

err_t restic_examine_structure(const restic_t *r, why_t *why) {
    const err_t err = check(r, "--with-cache", why);
    if (err) return err;
    // One damaged file of the index makes all copies unreadable. This reads them all, and one
    // folder.
    return restic_run(r, RESTIC_WORDS("ls", "--no-lock", "--no-cache", "latest", "/none"), NULL,
                      why);
}

err_t restic_examine_data(const restic_t *r, int64_t part, int64_t parts, why_t *why) {
    return check(r,
                 arena_printf(r->arena, "--read-data-subset=%lld/%lld", (long long)part,
                              (long long)parts),
                 why);
}

// ---- the catalog --------------------------------------------------------------------------------
err_t restic_catalog_read(const restic_t *r, const char *id, bytes_t *ret_packed, why_t *why) {
    CLEANUP(close_fdp) int file = memfd_create(CATALOG_NAME, MFD_CLOEXEC);
    restic_t writing = *r;
    text_t packed = {.arena = r->arena};
    if (file < 0) return why_errno(why, errno, "make a file in memory");
    writing.output_fd = file;
    err_t err =
        restic_run(&writing, RESTIC_WORDS("dump", "--no-lock", "--no-cache", id, CATALOG_NAME),
                   NULL, why);
    (void)lseek(file, 0, SEEK_SET);
    if (!err) err = fs_read_fd(file, "the catalog", CATALOG_MAX_BYTES, &packed, why);
    *ret_packed = (bytes_t){(const uint8_t *)text_str(&packed), packed.len};
    return err;
}

err_t restic_catalog_write(const restic_t *r, int64_t number, bytes_t packed, const char **ret_id,
                           why_t *why) {
    CLEANUP(close_fdp) int file = memfd_create(CATALOG_NAME, MFD_CLOEXEC);
    restic_t reading = *r;
    restic_result_t result;
    bytes_t stored = {(const uint8_t *)"", 0};
    if (file < 0 || pwrite(file, packed.at, packed.len, 0) != (ssize_t)packed.len)
        return why_errno(why, errno, "make a file in memory");
    reading.input_fd = file;
    err_t err = restic_run(&reading,
                           RESTIC_WORDS("backup", "--json", "--host", CATALOG_NAME, "--stdin",
                                        "--stdin-filename", CATALOG_NAME, "--tag",
                                        arena_printf(r->arena, RESTIC_CATALOG_TAG "%lld",
                                                     (long long)number)),
                           &result, why);
    if (!err) err = restic_snapshots_new_id(r->arena, result.output, ret_id, why);
    if (!err) err = restic_catalog_read(r, *ret_id, &stored, why);
    if (err || (stored.len == packed.len && !memcmp(stored.at, packed.at, packed.len))) return err;
    return why_set(why, ERR_CORRUPT, "the repository returns other bytes than it has got");
}
