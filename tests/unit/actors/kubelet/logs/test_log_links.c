// The links to containers' logs, and the files of the page /logs/.
#include "actors/kubelet/logs/log_files.h"
#include "actors/kubelet/logs/log_links.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <sys/stat.h>
#include <unistd.h>

static char root[SCRATCH_PATH_BYTES];
static arena_t arena;

static const char *at(const char *name) { return arena_printf(&arena, "%s/%s", root, name); }

static void put(const char *name, const char *text) {
    cr_assert_eq(fs_replace_unsynced(at(name), text, strlen(text), 0644, NULL), ERR_OK);
}

static void set_up(void) {
    scratch_make(root);
    cr_assert_eq(fs_make_dirs(at("pods/a"), 0755, NULL), ERR_OK);
}

static void tear_down(void) {
    scratch_remove(root);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(log_links, .init = set_up, .fini = tear_down);

static bool has_link(const char *name) {
    struct stat about;
    return lstat(at(name), &about) == 0 && S_ISLNK(about.st_mode);
}

static err_t link_to(const char *name, const char *target) {
    Node__LogLink link = {.name = name, .target = at(target)}, *links = &link;
    why_t why;
    return log_links_make(at("links"), &(Node__HostLinkLogs){.n_links = 1, .links = &links}, &why);
}

Test(log_links, have_the_names_and_the_folder_of_kubernetes)
{
    cr_expect_str_eq(log_links_default_dir(&arena, "/var/log/pods/"), "/var/log/containers");
    cr_expect_str_eq(log_links_name(&arena, "web", "shop", "nginx", "ab"), "web_shop_nginx-ab.log");
    const char *cut = log_links_name(&arena, arena_printf(&arena, "%0253d", 0), "shop", "c", "ab");
    cr_expect(strlen(cut) == 255 && has_suffix(cut, "0.log"));
}

Test(log_links, are_made_for_logs_that_exist_and_replace_no_file)
{
    put("pods/a/0.log", "zero");
    put("pods/a/1.log", "one");
    cr_expect(!link_to("a.log", "pods/a/0.log") && !link_to("a.log", "pods/a/1.log"));
    char text[8];
    cr_expect(fs_read_start(at("links/a.log"), text, sizeof text) && streq(text, "one"));
    cr_expect(!link_to("early.log", "pods/a/2.log") && !has_link("links/early.log"));
    cr_expect(!link_to("../out.log", "pods/a/0.log") && !has_link("out.log"));
    put("links/file.log", "mine");
    cr_expect(link_to("file.log", "pods/a/0.log") && !has_link("links/file.log"));
}

Test(log_links, go_with_their_log_but_not_during_a_rotation)
{
    put("pods/a/0.log", "");
    cr_assert_eq(link_to("a.log", "pods/a/0.log"), ERR_OK);
    cr_assert_eq(symlink(at("pods-of-others/0.log"), at("links/other.log")), 0);
    cr_assert_eq(rename(at("pods/a/0.log"), at("pods/a/0.log.1")), 0);
    log_links_remove_broken(at("links"), at("pods"));
    cr_expect(has_link("links/a.log"));
    cr_assert_eq(unlink(at("pods/a/0.log.1")), 0);
    log_links_remove_broken(at("links"), at("pods"));
    cr_expect(!has_link("links/a.log") && has_link("links/other.log"));
}

Test(log_links, no_path_of_the_page_leaves_the_folder)
{
    static const struct {
        const char *path;
        err_t err;
    } rows[] = {{"", ERR_OK},
                {"//a/./0.log", ERR_OK},
                {"/a/none", ERR_NOT_FOUND},
                {"/a/0.log/x", ERR_NOT_FOUND},
                {"/../secret", ERR_FORBIDDEN},
                {"/a/../../secret", ERR_FORBIDDEN},
                {"/file", ERR_FORBIDDEN},
                {"/folder/secret", ERR_FORBIDDEN},
                {"/pipe", ERR_FORBIDDEN}};
    put("secret", "x");
    put("pods/a/0.log", "text");
    cr_assert(!symlink(at("secret"), at("pods/file")) && !symlink("..", at("pods/folder")) &&
              !mkfifo(at("pods/pipe"), 0600));
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Node__HostReadLogReply reply = {0};
        why_t why;
        cr_expect_eq(log_files_read(&arena, at("pods"),
                                    &(Node__HostReadLog){.path = rows[i].path, .offset = 1}, &reply,
                                    &why),
                     rows[i].err, "%s", rows[i].path);
        if (i == 0) cr_expect(reply.n_names == 4 && streq(reply.names[0], "a/"));
        if (i == 1) cr_expect(reply.size == 4 && reply.data.len == 3 && *reply.data.data == 'e');
    }
}
