// masters - keeps a file of `troupe user` up to date, since masters join and leave. Now and then a
// command that has worked asks for them.
#include "actors/shared/command/client_file.h"
#include "cli/troupectl/ctl.h"
#include "runtime/base/fs.h"
#include "runtime/io/config_tree.h"
#include <sys/stat.h>
#include <time.h>

enum { LEARN_EVERY_S = 600, SECRET_MODE = 0600 };

static bool is_old(const char *file) {
    struct stat st;
    return stat(file, &st) == 0 && time(NULL) - st.st_mtime >= LEARN_EVERY_S;
}

// Whole or not at all: it holds the only copy of a key. In a read-only folder it stays as it is.
static void replace(const char *file, const text_t *text) {
    (void)!fs_replace(file, text->at, text->len, SECRET_MODE, NULL);
}

void ctl_learn_masters(ctl_t *ctl) {
    const char *file = ctl_config_file(ctl);
    objects_t machines;
    failure_t failure;
    if (!ctl->client || !file || !is_old(file) ||
        ctl_list(ctl, &machine_kind, NULL, NULL, NULL, &machines, &failure))
        return;
    client_masters_t masters = client_masters_of(&ctl->arena, machines.at, machines.len);
    CLEANUP(free_charp) char *text = NULL;
    size_t len;
    if (!masters.len || config_load_file(file, &text, &len, NULL)) return;
    text_t renewed = TEXT_HEAP;
    client_file_renew(&renewed, text, &masters);
    replace(file, &renewed);
    explicit_bzero(text, len);
    explicit_bzero(renewed.at, renewed.len);
    text_done(&renewed);
}
