// The status inside a revision of Helm, and revisions that cannot be read.
#include "actors/controllers/helm/helm_revision.h"
#include "runtime/format/base64.h"
#include "runtime/net/gzip.h"
#include "support/leaks.h"

// The values have a status of their own, and need several steps to unpack.
static const char *revision(arena_t *arena, const char *status) {
    CLEANUP(pieces_done) pieces_t json = {0};
    CLEANUP(text_done) text_t file = TEXT_HEAP;
    text_addf(&json.own,
              "{\"info\":{\"status\":\"%s\"},%100000s\"config\":{\"status\":\"deployed\"}}", status,
              "");
    gzip_pack(&json, &(gzip_part_t){0}, (bytes_t){0}, &file);
    return base64_encode(arena, file.at, file.len);
}

Test(helm_revision, only_the_status_of_a_whole_deployed_or_pending_revision_changes)
{
    arena_t arena = {0};
    const char *deployed = revision(&arena, "deployed"), *failed = revision(&arena, "failed");
    cr_expect_str_eq(helm_revision_as_failed(&arena, bytes_of_str(deployed)), failed);
    const char *pending = revision(&arena, "pending-upgrade");
    cr_expect_str_eq(helm_revision_as_failed(&arena, bytes_of_str(pending)), failed);
    const char *const refused[] = {failed, "", "*",
                                   "e30=", arena_strndup(&arena, deployed, strlen(deployed) - 8)};
    for (size_t i = 0; i < LENGTH_OF(refused); i++)
        cr_expect_null(helm_revision_as_failed(&arena, bytes_of_str(refused[i])), "%zu", i);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
