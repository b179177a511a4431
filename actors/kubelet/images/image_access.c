#include "actors/kubelet/images/image_access.h"
#include "runtime/base/hash.h"
#include "runtime/format/hex.h"
#include <gnutls/crypto.h>

#define ALL  "*"
#define NONE "-"

// ---- names --------------------------------------------------------------------------------------
static bool is_host(const char *part, size_t len) {
    return strcspn(part, ".:ABCDEFGHIJKLMNOPQRSTUVWXYZ") < len || has_prefix(part, "localhost/");
}

char *image_access_repository(const char *image) {
    CLEANUP(free_charp) char *name = str_dup_n(image, strcspn(image, "@"));
    char *tag = strrchr(name, ':'), *slash = strchr(name, '/');
    if (tag && !strchr(tag, '/')) *tag = 0;
    bool has_host = slash && is_host(name, (size_t)(slash - name));
    if (has_host && !has_prefix(name, "docker.io/") && !has_prefix(name, "index.docker.io/"))
        return x_steal(&name);
    const char *path = has_host ? slash + 1 : name;
    return str_printf("docker.io/%s%s", strchr(path, '/') ? "" : "library/", path);
}

const char *image_access_hash(arena_t *arena, const Cri__AuthConfig *credential) {
    enum { SHA256_BYTES = 32 };
    const char *user = or_empty(credential->username);
    const char *both =
        arena_printf(arena, "%zu:%s%s", strlen(user), user, or_empty(credential->password));
    uint8_t hash[SHA256_BYTES];
    int code = gnutls_hash_fast(GNUTLS_DIG_SHA256, both, strlen(both), hash);
    assert(code == 0);
    return hex_encode(arena, hash, sizeof hash);
}

static void add_repositories(const Cri__Image *image, map_t *out) {
    for (size_t i = 0; i < image->n_repo_tags + image->n_repo_digests; i++) {
        CLEANUP(free_charp)
        char *repository = image_access_repository(
            i < image->n_repo_tags ? image->repo_tags[i]
                                   : image->repo_digests[i - image->n_repo_tags]);
        map_put(out, repository, out);
    }
}

// ---- grants -------------------------------------------------------------------------------------
static bool is_for(const image_grant_t *grant, const char *repository, const char *id) {
    return streq(grant->id, id) && streq(grant->repository, repository);
}

static bool has_grant(const image_access_t *a, const char *repository, const char *id,
                      const char *holder) {
    for (size_t i = 0; i < a->grants.len; i++)
        if (is_for(&a->grants.at[i], repository, id) && streq(a->grants.at[i].holder, holder))
            return true;
    return false;
}

// Returns true for an image that was loaded by hand: it has no digest of a repository. The same
// holds for a moment at the end of a pull.
static bool is_imported(const image_access_t *a, const char *repository, const Cri__Image *image) {
    for (size_t i = 0; i < a->grants.len; i++)
        if (is_for(&a->grants.at[i], repository, image->id)) return false;
    return !image->n_repo_digests;
}

static void remove_grant(image_access_t *a, size_t at) {
    free(a->grants.at[at].repository);
    free(a->grants.at[at].id);
    free(a->grants.at[at].holder);
    vec_remove(&a->grants, at);
    a->has_changed = true;
}

// Other text would break the stored lines. containerd refuses such a name.
static bool is_word(const char *text) { return *text && !strpbrk(text, " \n"); }

void image_access_grant(image_access_t *a, const char *repository, const char *id,
                        const char *holder) {
    if (!holder) holder = ALL;
    if (!map_get(&a->guarded, repository) || !is_word(id) || !is_word(holder) ||
        has_grant(a, repository, id, ALL) || has_grant(a, repository, id, holder))
        return;
    size_t kept = 0, max = streq(holder, ALL) ? 1 : IMAGE_ACCESS_HOLDERS_MAX;
    for (size_t i = a->grants.len; i-- > 0;)
        if (is_for(&a->grants.at[i], repository, id) && ++kept >= max) remove_grant(a, i);
    vec_push(&a->grants, ((image_grant_t){.repository = str_dup(repository),
                                          .id = str_dup(id),
                                          .holder = str_dup(holder)}));
    a->has_changed = true;
}

// ---- guards -------------------------------------------------------------------------------------
static bool add_guard(image_access_t *a, const char *repository) {
    bool is_new = is_word(repository) && !map_put(&a->guarded, repository, a);
    a->has_changed |= is_new;
    return is_new;
}

static void grant_present(image_access_t *a, const Cri__ListImagesResponse *images,
                          const char *repository, bool only_imported, const char *holder) {
    for (size_t i = 0; i < images->n_images; i++) {
        const Cri__Image *image = images->images[i];
        CLEANUP(map_done) map_t its = {0};
        add_repositories(image, &its);
        if (map_get(&its, repository) && (!only_imported || is_imported(a, repository, image)))
            image_access_grant(a, repository, image->id, holder);
    }
}

void image_access_guard(image_access_t *a, const Cri__ListImagesResponse *images,
                        const char *repository) {
    assert(!a->is_lost);
    if (!is_word(repository) || map_put(&a->pulling, repository, a)) return;
    a->has_changed = true;
    grant_present(a, images, repository, !add_guard(a, repository), ALL);
}

// An interrupted pull may have left an image that looks imported.
static void end_pulls(image_access_t *a, const Cri__ListImagesResponse *images, const map_t *busy) {
    const char *repository;
    for (size_t at = 0; map_next(&a->pulling, &at, &repository, NULL);) {
        if (map_get(busy, repository)) continue;
        grant_present(a, images, repository, true, NONE);
        a->has_changed |= map_remove(&a->pulling, repository) != NULL;
    }
}

static bool is_from_registry(const Cri__Image *image) { return image->n_repo_digests > 0; }

// Adds the repositories in which the image is not open to all pods.
static void add_needed_guards(image_access_t *a, const Cri__Image *image, map_t *needed) {
    CLEANUP(map_done) map_t its = {0};
    const char *repository;
    add_repositories(image, &its);
    for (size_t at = 0; map_next(&its, &at, &repository, NULL);) {
        if (a->is_lost && is_from_registry(image)) (void)add_guard(a, repository);
        if (!has_grant(a, repository, image->id, ALL)) map_put(needed, repository, needed);
    }
}

void image_access_update(image_access_t *a, const Cri__ListImagesResponse *images,
                         const map_t *busy) {
    CLEANUP(map_done) map_t ids = {0}, needed = {0};
    const char *repository;
    end_pulls(a, images, busy);
    for (size_t i = 0; i < images->n_images; i++) {
        map_put(&ids, images->images[i]->id, &ids);
        add_needed_guards(a, images->images[i], &needed);
    }
    for (size_t i = 0; i < a->grants.len; i++) // the image may have lost its names
        if (map_get(&ids, a->grants.at[i].id) && !streq(a->grants.at[i].holder, ALL))
            map_put(&needed, a->grants.at[i].repository, &needed);
    for (size_t at = 0; map_next(&a->guarded, &at, &repository, NULL);)
        if (!map_get(&needed, repository) && !map_get(busy, repository))
            a->has_changed |= map_remove(&a->guarded, repository) != NULL;
    for (size_t i = a->grants.len; i-- > 0;) {
        const image_grant_t *g = &a->grants.at[i];
        if (!map_get(busy, g->repository) &&
            (!map_get(&ids, g->id) || !map_get(&a->guarded, g->repository)))
            remove_grant(a, i);
    }
    a->has_changed |= a->is_lost;
    a->is_lost = false;
}

// ---- pods ---------------------------------------------------------------------------------------
static bool is_reference_of(const char *reference, const Cri__Image *image) {
    for (size_t i = 0; i < image->n_repo_digests; i++)
        if (streq(reference, image->repo_digests[i])) return true;
    return streq(reference, image->id);
}

static bool has_run(const Cri__ImageSpec *asked, const Cri__Image *image) {
    for (size_t i = 0; i < asked->n_annotations; i++)
        if (streq(asked->annotations[i]->value, IMAGE_ACCESS_RAN) &&
            is_reference_of(asked->annotations[i]->key, image))
            return true;
    return false;
}

static bool admit_in(image_access_t *a, const Cri__ImageSpec *asked, const char *repository,
                     const Cri__Image *image) {
    const char *id = image->id;
    if (!map_get(&a->guarded, repository) || has_grant(a, repository, id, ALL)) return true;
    if (!map_get(&a->pulling, repository) && is_imported(a, repository, image)) return true;
    for (size_t i = 0; i < asked->n_annotations; i++) {
        const char *hash = asked->annotations[i]->key, *secret = asked->annotations[i]->value;
        if (streq(secret, IMAGE_ACCESS_RAN)) continue;
        if (has_grant(a, repository, id, hash)) {
            image_access_grant(a, repository, id, secret);
            return true;
        }
        if (has_grant(a, repository, id, secret)) return true;
    }
    return false;
}

// A pod may also name an image by its id. Then any of the image's repositories decides.
bool image_access_admit(image_access_t *a, const Cri__ImageSpec *asked, const Cri__Image *image) {
    if (has_run(asked, image)) return true;
    if (a->is_lost) return !is_from_registry(image);
    CLEANUP(map_done) map_t its = {0};
    CLEANUP(free_charp) char *named = image_access_repository(asked->user_specified_image);
    add_repositories(image, &its);
    if (map_get(&its, named)) return admit_in(a, asked, named, image);
    for (size_t i = 0; i < a->grants.len; i++)
        if (streq(a->grants.at[i].id, image->id)) map_put(&its, a->grants.at[i].repository, &its);
    const char *repository;
    for (size_t at = 0; map_next(&its, &at, &repository, NULL);)
        if (admit_in(a, asked, repository, image)) return true;
    return !map_len(&its);
}

// ---- the stored text ----------------------------------------------------------------------------
#define SUM "sum %016llx\n"
enum { SUM_BYTES = 21 };

static void print_keys(const char *word, const map_t *map, text_t *out) {
    const char **keys = map_sorted_keys(map);
    for (size_t i = 0; i < map_len(map); i++) text_addf(out, "%s %s\n", word, keys[i]);
    free(keys);
}

void image_access_print(const image_access_t *a, text_t *out) {
    assert(!out->len && !a->is_lost);
    print_keys("guard", &a->guarded, out);
    print_keys("pulling", &a->pulling, out);
    for (size_t i = 0; i < a->grants.len; i++)
        text_addf(out, "grant %s %s %s\n", a->grants.at[i].repository, a->grants.at[i].id,
                  a->grants.at[i].holder);
    text_addf(out, SUM, (unsigned long long)hash_fnv64a(text_str(out), out->len));
}

void image_access_parse(image_access_t *a, const char *text, size_t len) {
    *a = (image_access_t){.is_lost = true};
    if (len < SUM_BYTES) return;
    len -= SUM_BYTES;
    CLEANUP(free_charp) char *sum = str_printf(SUM, (unsigned long long)hash_fnv64a(text, len));
    if (memcmp(text + len, sum, SUM_BYTES) != 0) return;
    CLEANUP(free_charp) char *lines = str_dup_n(text, len);
    for (char *rest = lines, *line; (line = strsep(&rest, "\n"));) {
        const char *kind = strsep(&line, " "), *repository = strsep(&line, " ");
        const char *id = strsep(&line, " ");
        if (streq(kind, "guard") && repository) (void)add_guard(a, repository);
        if (streq(kind, "pulling") && repository) map_put(&a->pulling, repository, a);
        if (streq(kind, "grant") && line)
            vec_push(&a->grants, ((image_grant_t){.repository = str_dup(repository),
                                                  .id = str_dup(id),
                                                  .holder = str_dup(line)}));
    }
    a->is_lost = false;
    a->has_changed = map_len(&a->pulling) > 0; // the next update ends these pulls
}

void image_access_done(image_access_t *a) {
    while (a->grants.len) remove_grant(a, a->grants.len - 1);
    vec_done(&a->grants);
    map_done(&a->guarded);
    map_done(&a->pulling);
}
