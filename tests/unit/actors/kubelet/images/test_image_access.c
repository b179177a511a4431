// A private image on the node is only for pods whose credentials have pulled it.
#include "actors/kubelet/images/image_access.h"
#include "runtime/api/message/msg.h"
#include "support/leaks.h"

#define APP "r.io/team/app"

static arena_t arena;
static image_access_t state;
static Cri__Image *on_node[8];
static Cri__ListImagesResponse images = {.images = on_node};

static void tear_down(void) {
    image_access_done(&state);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(image_access, .fini = tear_down);

static const char **list_of(const char *text) { return arena_dup(&arena, &text, sizeof text); }

static Cri__Image *add_image(const char *repository, const char *id, bool is_pulled) {
    Cri__Image *image = on_node[images.n_images++] = msg_new(&arena, &cri__image__descriptor);
    image->id = id;
    image->n_repo_tags = 1;
    image->repo_tags = list_of(arena_printf(&arena, "%s:%s", repository, id));
    image->n_repo_digests = is_pulled;
    image->repo_digests = list_of(arena_printf(&arena, "%s@digest-%s", repository, id));
    return image;
}

static void update(void) { image_access_update(&state, &images, &(map_t){0}); }

static Cri__Image *pull(const char *id, const char *holder) {
    update();
    if (holder) image_access_guard(&state, &images, APP);
    image_access_grant(&state, APP, id, holder);
    return add_image(APP, id, true);
}

// `key` NULL: the pod has no proof.
static bool admits(const char *name, const Cri__Image *image, const char *key, const char *value) {
    Cri__ImageSpec__AnnotationsEntry proof = {.key = key, .value = value}, *proofs[] = {&proof};
    const Cri__ImageSpec asked = {.user_specified_image = name,
                                  .n_annotations = key != NULL,
                                  .annotations = proofs};
    return image_access_admit(&state, &asked, image);
}

static bool is_open(const Cri__Image *image) {
    return admits(image->repo_tags[0], image, NULL, NULL);
}

static text_t stored(void) {
    text_t text = {.arena = &arena};
    image_access_print(&state, &text);
    return text;
}

static void restart_with(const char *text, size_t len) {
    image_access_done(&state);
    image_access_parse(&state, text, len);
}

Test(image_access, names_are_those_of_containerd)
{
    static const char *const rows[][2] = {
        {"app", "docker.io/library/app"},
        {"app:1", "docker.io/library/app"},
        {"docker.io/app:1", "docker.io/library/app"},
        {"index.docker.io/app@sha256:00", "docker.io/library/app"},
        {"index.docker.io/team/app", "docker.io/team/app"},
        {"team/app:1@sha256:00", "docker.io/team/app"},
        {"localhost/app", "localhost/app"},
        {"host:5000/app", "host:5000/app"},
        {"r.io:5000/team/app:1.2", "r.io:5000/team/app"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        CLEANUP(free_charp) char *repository = image_access_repository(rows[i][0]);
        cr_expect_str_eq(repository, rows[i][1]);
    }
    cr_expect_str_neq(
        image_access_hash(&arena, &(Cri__AuthConfig){.username = "a", .password = "bc"}),
        image_access_hash(&arena, &(Cri__AuthConfig){.username = "ab", .password = "c"}));
}

Test(image_access, a_private_image_needs_its_credential_or_its_secret)
{
    const Cri__Image *image = pull("one", "good");
    cr_expect_not(is_open(image));
    cr_expect_not(admits(APP, image, "bad", "secret"));
    cr_expect(admits(APP, image, "good", "secret"));
    const text_t text = stored();
    restart_with(text.at, text.len);
    cr_expect(admits(APP, image, "renewed", "secret"));
    cr_expect_not(admits(APP, image, "renewed", "other-secret"));
    cr_expect_not(admits(APP, pull("two", "other"), "good", "secret"));
}

Test(image_access, its_id_is_no_way_around)
{
    Cri__Image *image = pull("one", "good");
    cr_expect_not(admits("one", image, NULL, NULL));
    cr_expect(admits("one", image, "good", "secret"));
    image->n_repo_tags = image->n_repo_digests = 0;
    update();
    cr_expect_not(admits("one", image, NULL, NULL));
}

Test(image_access, a_container_that_ran_can_start_again)
{
    const Cri__Image *image = pull("one", "good");
    cr_expect(admits(APP, image, "one", IMAGE_ACCESS_RAN));
    cr_expect(admits(APP, image, APP "@digest-one", IMAGE_ACCESS_RAN));
    cr_expect_not(admits(APP, image, "two", IMAGE_ACCESS_RAN));
}

Test(image_access, earlier_imported_and_public_images_are_open)
{
    const Cri__Image *earlier = add_image(APP, "old", true);
    (void)pull("one", "good");
    image_access_grant(&state, APP, "old", "good");
    cr_expect(is_open(earlier));
    cr_expect(is_open(add_image("r.io/other", "imported", false)));
    cr_expect(is_open(add_image("r.io/alias", "one", true)));
    cr_expect(is_open(pull("one", NULL)));
}

Test(image_access, an_image_that_is_imported_beside_a_private_one_is_open)
{
    const Cri__Image *private = pull("one", "good");
    update();
    const Cri__Image *imported = add_image(APP, "by-hand", false);
    cr_expect(is_open(imported));
    (void)pull("two", "good");
    cr_expect(is_open(imported), "during the next pull");
    update();
    cr_expect(is_open(imported) && !is_open(private));
}

Test(image_access, an_image_whose_pull_was_interrupted_is_closed)
{
    image_access_guard(&state, &images, APP);
    const text_t text = stored();
    restart_with(text.at, text.len);
    const Cri__Image *image = add_image(APP, "one", false);
    cr_expect_not(is_open(image));
    (void)pull("two", "good");
    cr_expect_not(is_open(image));
    cr_expect_not(admits(APP, image, "good", "secret"));
}

Test(image_access, damaged_records_open_nothing)
{
    const Cri__Image *image = pull("one", "good"), *imported = add_image("r.io/b", "b", false);
    text_t text = stored();
    for (size_t at = 0; at < text.len; at++) {
        restart_with(text.at, at);
        cr_assert(!is_open(image) && is_open(imported), "cut at %zu", at);
        text.at[at] ^= 1;
        restart_with(text.at, text.len);
        cr_assert_not(is_open(image), "changed at %zu", at);
        text.at[at] ^= 1;
    }
    update();
    cr_expect(state.has_changed && !is_open(image) && is_open(imported));
    cr_expect(admits(APP, pull("one", "good"), "good", "secret"));
}

Test(image_access, records_end_with_their_images)
{
    CLEANUP(map_done) map_t busy = {0};
    (void)pull("one", "good");
    images.n_images = 0;
    map_put(&busy, APP, &busy);
    image_access_update(&state, &images, &busy);
    cr_expect(state.grants.len == 1 && map_len(&state.guarded) == 1, "a pull is in progress");
    update();
    cr_expect(!state.grants.len && !map_len(&state.guarded));
}

Test(image_access, the_oldest_holder_gives_way)
{
    const Cri__Image *image = pull("one", "first");
    for (int i = 0; i < IMAGE_ACCESS_HOLDERS_MAX; i++)
        image_access_grant(&state, APP, "one", arena_printf(&arena, "%d", i));
    cr_expect_eq(state.grants.len, IMAGE_ACCESS_HOLDERS_MAX);
    cr_expect(!admits(APP, image, "first", "") && admits(APP, image, "0", ""));
}
