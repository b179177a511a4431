#include "actors/kubelet/host/host.h"
#include "actors/kubelet/host/pod_folders.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include <criterion/criterion.h>

#define WEB   "b16c74c9-cbfa-45cb-bc07-ba3868aafd2f"
#define OTHER "2a26ac3b-b947-4866-bcd2-d13988d8dc17"

// Returns the list for these folders, as "NAMESPACE/NAME/UID".
static const char *list_of(arena_t *arena, const char *const *folders) {
    char dir[] = "/tmp/troupe-folders-XXXXXX";
    cr_assert_not_null(mkdtemp(dir));
    for (; *folders; folders++)
        cr_assert_not(fs_make_dirs(arena_printf(arena, "%s/%s", dir, *folders), 0700, NULL));
    const kubelet_args_t args = {.data_dir = dir,
                                 .pod_log_dir = arena_printf(arena, "%s/logs", dir)};
    const Node__HostListPodsReply *reply = pod_folders_list(&args, arena);
    host_remove_folder(dir);
    text_t text = {.arena = arena};
    for (size_t i = 0; i < reply->n_pods; i++)
        text_addf(&text, "%s/%s/%s", reply->pods[i]->namespace_, reply->pods[i]->name,
                  reply->pods[i]->uid);
    return text_str(&text);
}
#define LIST_OF(...) list_of(&arena, (const char *const[]){__VA_ARGS__, NULL})

Test(pod_folders, only_folders_of_our_pods_are_listed)
{
    arena_t arena = {0};
    cr_expect_str_eq(LIST_OF("pods/" WEB, "logs/shop_web-0_" WEB), "shop/web-0/" WEB);
    cr_expect_str_eq(LIST_OF("pods/" WEB, "logs/_" WEB), "unknown/unknown/" WEB);
    cr_expect_str_eq(LIST_OF("pods/.removed", "pods/lost+found", "pods/add"), "");
    cr_expect_str_eq(LIST_OF("logs/shop_other_" OTHER), "", "it belongs to another kubelet");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
