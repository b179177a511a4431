// What a master takes from the inventories of the others.
#include "actors/kubelet/images/image_sync_plan.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"
#include "support/leaks.h"

static arena_t arena;

static void tear_down(void) {
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(image_sync_plan, .fini = tear_down);

// "a5x" is the image a of the time 5 with the content x. The content "-" is a removal, "?" an
// incomplete image, and "z" no digest.
static Images__Inventory *inventory_of(const char *words) {
    Images__Inventory *all = msg_new(&arena, &images__inventory__descriptor);
    for (const char *w = words; *w; w += w[3] ? 4 : 3) {
        const char *name = arena_printf(&arena, "r.test/%c:1", w[0]);
        if (w[2] == '-') {
            Images__Mark *mark = msg_new(&arena, &images__mark__descriptor);
            mark->name = name;
            mark->time_ns = w[1] - '0';
            REPEATED_ADD(&arena, all, removals, mark);
            continue;
        }
        Images__Image *image = msg_new(&arena, &images__image__descriptor);
        Images__Blob *blob = msg_new(&arena, &images__blob__descriptor);
        image->name = name;
        image->time_ns = w[1] - '0';
        blob->digest = arena_printf(&arena, "sha256:%063d%c", 0, w[2]);
        if (w[2] != '?') REPEATED_ADD(&arena, image, blobs, blob);
        REPEATED_ADD(&arena, all, images, image);
    }
    return all;
}

static char letter_of(const char *name) { return name[strlen("r.test/")]; }

static void print_marks(text_t *out, const char *verb, const image_marks_t *marks) {
    size_t len;
    Images__Mark **all = image_marks_list(marks, &arena, &len);
    for (size_t i = 0; i < len; i++)
        text_addf(out, "%s %c%d;", verb, letter_of(all[i]->name), (int)all[i]->time_ns);
}

static const char *plan_of(const char *own, const char *m2, const char *m3) {
    const image_sync_peer_t peers[] = {{.name = "m2", .inventory = inventory_of(m2)},
                                       {.name = "m3", .inventory = inventory_of(m3)}};
    image_sync_plan_t plan = image_sync_plan(&arena, inventory_of(own), peers, LENGTH_OF(peers));
    text_t out = {.arena = &arena};
    print_marks(&out, "remove", &plan.removals);
    print_marks(&out, "hide", &plan.outdated);
    for (size_t i = 0; i < plan.copies_len; i++) {
        text_add(&out, "copy ");
        for (size_t k = 0; k < plan.copies[i].images.n_images; k++)
            text_addc(&out, letter_of(plan.copies[i].images.images[k]->name));
        text_addf(&out, " of %s;", plan.copies[i].key);
    }
    if (plan.lone) text_addf(&out, "lone %c %zu;", letter_of(plan.lone->name), plan.lone_len);
    image_sync_plan_done(&plan);
    return text_str(&out);
}

Test(image_sync_plan, the_newest_version_or_removal_counts)
{
    static const char *const cases[][5] = {
        {"nothing", "", "", "", ""},
        {"equal folders", "a5a", "a5a", "a5a", ""},
        {"absence deletes nothing", "a5a b5a", "", "", "lone a 2;"},
        {"one copy is enough for the finding", "a5a", "", "a5a", ""},
        {"each source is listed", "", "a5a", "a5a", "copy a of m2 5;copy a of m3 5;"},
        {"one archive stays one", "", "a5a b6b c5c", "", "copy ac of m2 5;copy b of m2 6;"},
        {"only what is missing", "a5a", "a5a b5b", "", "copy b of m2 5;"},
        {"a newer version", "a5a", "a6b", "a7c", "hide a6;copy a of m3 7;"},
        {"an older one does not return", "a5a", "a4f", "", "lone a 1;"},
        {"equal content is served meanwhile", "a5a", "a6a", "", "copy a of m2 6;"},
        {"equal times: the digest decides", "a5a", "a5b", "", "hide a4;copy a of m2 5;"},
        {"and on the other master", "a5b", "a5a", "", "lone a 1;"},
        {"a removal", "a5a", "a6-", "a5a", "remove a6;hide a6;"},
        {"it is passed on without the image", "", "a6-", "a7-", "remove a7;hide a7;"},
        {"a removed image does not return", "a6-", "a5a", "a6a", ""},
        {"a known removal", "a6-", "a6-", "a5-", ""},
        {"an import after it", "a6-", "a7a a6-", "", "copy a of m2 7;"},
        {"an old removal spares that", "a7a", "a6-", "a7a", "remove a6;hide a6;"},
        {"an incomplete image is not copied", "a5a", "a6?", "a5a", ""},
        {"it is replaced", "a6?", "a5a", "", "hide a4;copy a of m2 5;"},
        {"it is lone", "a6?", "a6?", "", "lone a 1;"},
        {"a malformed digest", "", "a5z", "a4a", "copy a of m3 4;"},
    };
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        const char *plan = plan_of(cases[i][1], cases[i][2], cases[i][3]);
        cr_expect_str_eq(plan, cases[i][4], "%s: %s", cases[i][0], plan);
    }
}
