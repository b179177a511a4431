// image_gc: lists of images and containers go in, the image to delete comes out.
#include "actors/kubelet/images/image_gc.h"
#include "runtime/api/message/msg.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

enum { MIN_AGE_MS = 100 };

// Each letter is an image with that id and the tag "LETTER:1". A capital one is pinned.
static Cri__ListImagesResponse *images_of(arena_t *arena, const char *letters) {
    Cri__ListImagesResponse *list = msg_new(arena, &cri__list_images_response__descriptor);
    list->images = ARENA_ARRAY(arena, Cri__Image *, strlen(letters) + 1);
    for (const char *at = letters; *at; at++) {
        Cri__Image *image = list->images[list->n_images++] =
            msg_new(arena, &cri__image__descriptor);
        image->id = arena_strndup(arena, at, 1);
        image->size = (uint8_t)*at;
        image->pinned = *at < 'a';
        image->repo_tags = ARENA_ARRAY(arena, const char *, 1);
        image->repo_tags[image->n_repo_tags++] = arena_printf(arena, "%c:1", *at);
    }
    return list;
}

// Returns the id of the image to delete, or '-'. A container uses `used`, a pod names `named`.
static char next_of(image_gc_t *gc, const char *images, const char *used, const char *named,
                    int64_t now_ms) {
    arena_t arena = {0};
    map_t names = {0};
    Cri__Container *container = msg_new(&arena, &cri__container__descriptor);
    container->image_ref = used;
    map_put(&names, named, &names);
    const Cri__ListContainersResponse containers = {.n_containers = 1, .containers = &container};
    const Cri__Image *image =
        image_gc_observe(gc, images_of(&arena, images), &(image_users_t){&containers, &names},
                         MIN_AGE_MS, now_ms);
    char id = *(image ? image->id : "-");
    map_done(&names);
    arena_done(&arena);
    return id;
}

Test(image_gc, the_least_recently_used_image_goes_first)
{
    image_gc_t gc = {0};
    cr_expect_eq(next_of(&gc, "abc", "a", "", 1), 'b', "images of the first list are old");
    cr_expect_eq(next_of(&gc, "abc", "b", "", 2), 'c');
    cr_expect_eq(next_of(&gc, "ba", "", "", 3), 'a');
    image_gc_postpone(&gc, "a", 4);
    cr_expect_eq(next_of(&gc, "ab", "", "", 5), 'b');
    image_gc_done(&gc);
    ASSERT_NO_LEAKS();
}

Test(image_gc, used_named_pinned_and_young_images_stay)
{
    image_gc_t gc = {0};
    cr_expect_eq(next_of(&gc, "abP", "a", "b:1", 1), '-');
    cr_expect_eq(next_of(&gc, "abPy", "a", "b:1", 10), '-');
    cr_expect_eq(next_of(&gc, "abPy", "a", "b:1", 10 + MIN_AGE_MS - 1), '-');
    cr_expect_eq(next_of(&gc, "abPy", "a", "b:1", 10 + MIN_AGE_MS), 'y');
    image_gc_done(&gc);
    ASSERT_NO_LEAKS();
}

Test(image_gc, collection_begins_at_the_high_threshold_and_ends_at_the_low_one)
{
    kubelet_args_t args = {.image_gc_high_percent = 85, .image_gc_low_percent = 80};
    cr_expect_not(image_gc_is_due(&args, 151, 1000, false));
    cr_expect(image_gc_is_due(&args, 150, 1000, false));
    cr_expect(image_gc_is_due(&args, 199, 1000, true));
    cr_expect_not(image_gc_is_due(&args, 200, 1000, true));
    cr_expect_not(image_gc_is_due(&args, 0, 0, true));
    args.image_gc_high_percent = 100;
    cr_expect_not(image_gc_is_due(&args, 0, 1000, true));
}

Test(image_gc, young_images_do_not_stay_on_a_nearly_full_disk)
{
    kubelet_args_t args = {.image_gc_high_percent = 85, .image_min_age_ms = MIN_AGE_MS};
    cr_expect_eq(image_gc_min_age_ms(&args, 101, 1000), MIN_AGE_MS);
    cr_expect_eq(image_gc_min_age_ms(&args, 100, 1000), 0);
    cr_expect_eq(image_gc_min_age_ms(&args, 0, 0), MIN_AGE_MS, "the disk is not measured");
    args.image_gc_high_percent = 70;
    cr_expect_eq(image_gc_min_age_ms(&args, 201, 1000), MIN_AGE_MS);
    cr_expect_eq(image_gc_min_age_ms(&args, 200, 1000), 0);
}

Test(image_gc, the_status_has_the_fifty_largest_images)
{
    arena_t arena = {0};
    const Core__NodeStatus *status =
        image_status(images_of(&arena, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"),
                     &arena);
    cr_assert_eq(status->n_images, 50);
    cr_expect_str_eq(status->images[0]->names[0], "z:1");
    cr_expect_eq(status->images[0]->sizebytes, 'z');
    cr_expect_str_eq(status->images[49]->names[0], "C:1");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
