// image_access - decides which pods may use an image that is on the node. Pure.
//
// A repository becomes *guarded* before the first pull from it with a pod's credentials. Its images
// that are on the node by then stay open, and so are those that are imported between two pulls. Any
// other image of it needs a *grant*, which a successful pull adds. So a crash during a pull, or a
// grant that was not stored, opens nothing. Images of other repositories are open. Source:
// KEP-2535, with the policy NeverVerifyPreloadedImages.
//
// The stored text:
//
//     guard REPOSITORY
//     pulling REPOSITORY                   a pull with credentials has begun
//     grant REPOSITORY IMAGE-ID HOLDER     a credential's hash, a Secret's UID, "*" (all), or "-"
//     sum CHECKSUM
#pragma once
#include "cri/cri.pb-c.h"
#include "runtime/base/map.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"

// A pod's ImageStatusRequest has its proofs as annotations: the hash of each credential with the
// UID of its Secret, and the image reference of each container that it has had with this value.
#define IMAGE_ACCESS_RAN "ran"
enum { IMAGE_ACCESS_HOLDERS_MAX = 200 }; // of one image; the oldest gives way

typedef struct {
    char *repository, *id, *holder;
} image_grant_t;

typedef struct {
    map_t guarded, pulling; // the keys are repositories
    VEC(image_grant_t) grants;
    bool is_lost;     // the stored text was lost: no image from a registry is open
    bool has_changed; // the owner clears it
} image_access_t;

// Returns the name without tag and digest, in containerd's form. The caller frees it.
char *image_access_repository(const char *image);
const char *image_access_hash(arena_t *arena, const Cri__AuthConfig *credential);

// A text that is damaged sets `is_lost`.
void image_access_parse(image_access_t *access, const char *text, size_t len);
void image_access_print(const image_access_t *access, text_t *out);
void image_access_done(image_access_t *access);

// `images` are all that the node has. The update ends the state `is_lost`, and forgets what is not
// needed for these images. `busy` has the repositories that may have further images by now.
void image_access_update(image_access_t *access, const Cri__ListImagesResponse *images,
                         const map_t *busy);
// Call this before each pull with credentials: after an update, with the same images.
void image_access_guard(image_access_t *access, const Cri__ListImagesResponse *images,
                        const char *repository);
// Does nothing if the repository is not guarded. `holder` NULL: all pods.
void image_access_grant(image_access_t *access, const char *repository, const char *id,
                        const char *holder);
// Returns whether the sender of `asked` may use the image. A Secret whose credential has a grant
// gets one, too, so it stays good when its password changes.
bool image_access_admit(image_access_t *access, const Cri__ImageSpec *asked,
                        const Cri__Image *image);
