// image_archives - checks the archives from which containerd unpacks the layers of images.
//
// containerd trusts an archive that it has, and does not fetch one whose layer it has unpacked for
// another image. So an image that runs may have a damaged archive, or none.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// Deletes the archives that do not match their digests, so that a pull replaces them. Then adds a
// line to `lacking` for each image that cannot be unpacked without a pull.
err_t image_archives_check(arena_t *arena, const char *data, const char *socket, text_t *lacking,
                           why_t *why) MUST_USE;
