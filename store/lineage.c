#include "store/lineage.h"
#include "runtime/base/text.h"
#include <stdio.h>

#define LINEAGE_FILE  "lineage"
#define REPLACED_FILE "replaced"
enum { FILE_BYTES_MAX = 1024, ID_DIGITS = 16 };

// ---- decisions ----------------------------------------------------------------------------------
bool lineage_replaces(const lineage_t *lineage, uint64_t id) {
    for (size_t i = 0; i < lineage->replaces_len; i++)
        if (lineage->replaces[i] == id) return true;
    return false;
}

void lineage_add(lineage_t *lineage, uint64_t id) {
    if (id && lineage->replaces_len < LINEAGE_REPLACES_MAX && !lineage_replaces(lineage, id))
        lineage->replaces[lineage->replaces_len++] = id;
}

uint64_t lineage_log_id(const lineage_t *lineage, uint64_t configured) {
    bool is_ours = !configured || !lineage->configured || configured == lineage->configured ||
                   lineage_replaces(lineage, configured);
    return lineage->cluster && is_ours ? lineage->cluster : configured;
}

// ---- files --------------------------------------------------------------------------------------
static err_t read_text(files_t *files, const char *dir, const char *name,
                       char text[static FILE_BYTES_MAX], why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, name);
    CLEANUP(file_close) file_t *file = NULL;
    size_t len = 0;
    err_t err = files_open(files, path, FILE_OPEN_READ, &file, why);
    if (!err) err = file_read_at(file, 0, text, FILE_BYTES_MAX - 1, &len, why);
    text[len] = 0;
    return err;
}

static err_t write_text(files_t *files, const char *dir, const char *name, const char *text,
                        why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, name);
    CLEANUP(free_charp) char *next = str_printf("%s.new", path);
    CLEANUP(file_close) file_t *file = NULL;
    err_t err = files_remove(files, next, why); // a crash may have left a longer text
    if (!err || err == ERR_NOT_FOUND) err = files_open(files, next, FILE_OPEN_CREATE, &file, why);
    if (!err) err = file_write_at(file, 0, bytes_of_str(text), why);
    if (!err) err = file_sync(file, why);
    if (!err) err = files_rename(files, next, path, why);
    return err ? err : files_sync_dir(files, dir, why);
}

// Parses the line "WORD ID" and advances *at behind it.
static bool parse_line(const char **at, const char *word, uint64_t *ret_id) {
    if (!has_prefix(*at, word)) return false;
    const char *digits = *at + strlen(word);
    if (strspn(digits, "0123456789abcdef") != ID_DIGITS || digits[ID_DIGITS] != '\n') return false;
    *ret_id = strtoull(digits, NULL, 16);
    *at = digits + ID_DIGITS + 1;
    return true;
}

err_t lineage_read(files_t *files, const char *dir, lineage_t *ret_lineage, why_t *why) {
    char text[FILE_BYTES_MAX];
    lineage_t lineage = {0};
    *ret_lineage = lineage;
    err_t err = read_text(files, dir, LINEAGE_FILE, text, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    const char *at = text;
    bool is_whole = parse_line(&at, "cluster ", &lineage.cluster) &&
                    parse_line(&at, "configured ", &lineage.configured);
    for (uint64_t id = 0; parse_line(&at, "replaces ", &id);) lineage_add(&lineage, id);
    if (!is_whole || *at)
        return why_set(why, ERR_CORRUPT,
                       "%1$s/" LINEAGE_FILE
                       " is damaged: sudo troupe accept loss %1$s/" LINEAGE_FILE,
                       dir);
    *ret_lineage = lineage;
    return ERR_OK;
}

err_t lineage_write(files_t *files, const char *dir, const lineage_t *lineage, why_t *why) {
    text_t text = TEXT_HEAP;
    text_addf(&text, "cluster %016llx\nconfigured %016llx\n", (unsigned long long)lineage->cluster,
              (unsigned long long)lineage->configured);
    for (size_t i = 0; i < lineage->replaces_len; i++)
        text_addf(&text, "replaces %016llx\n", (unsigned long long)lineage->replaces[i]);
    err_t err = write_text(files, dir, LINEAGE_FILE, text_str(&text), why);
    text_done(&text);
    return err;
}

err_t lineage_mark_replaced(files_t *files, const char *dir, uint64_t successor, const char *member,
                            const char *host, why_t *why) {
    CLEANUP(free_charp)
    char *text = str_printf("%016llx %s%s%s\n", (unsigned long long)successor, member,
                            host ? " " : "", or_empty(host));
    return write_text(files, dir, REPLACED_FILE, text, why);
}

err_t lineage_unmark_replaced(files_t *files, const char *dir, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/" REPLACED_FILE, dir);
    const err_t err = files_remove(files, path, why);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

bool lineage_has_lost_name(files_t *files, const char *dir) {
    char text[FILE_BYTES_MAX];
    return !read_text(files, dir, REPLACED_FILE, text, NULL) &&
           strchr(text, ' ') != strrchr(text, ' ');
}

err_t lineage_check_replaced(files_t *files, const char *dir, why_t *why) {
    char text[FILE_BYTES_MAX];
    err_t err = read_text(files, dir, REPLACED_FILE, text, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    text[strcspn(text, "\n")] = 0;
    const char *member = strchr(text, ' '), *host = strrchr(text, ' ');
    if (host != member)
        return why_set(why, ERR_CONFLICT,
                       "this master serves no more: its cluster was replaced by a restore at %s, "
                       "and that machine has this one's name now. To use this machine again: sudo "
                       "troupe down; sudo troupe reset; then join with another --node",
                       host + 1);
    return why_set(why, ERR_CONFLICT,
                   "this master serves no more: its cluster was replaced by a recovery or restore "
                   "(%s runs cluster %.16s). To join that cluster, type the line of `troupe token "
                   "create --replace NAME`; if it was made by hand: sudo troupe store rebuild. If "
                   "another machine has this one's name by now: sudo troupe reset",
                   member ? member + 1 : "another master", text);
}
