// docker_archive - describes the images in a file of `docker save` as a registry does.
//
// Such a tar file has configurations and layers, and manifest.json names them by their paths. A
// registry's manifest names them by their digests instead, so one is made for each image.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/text.h"

#define DOCKER_MANIFEST_TYPE "application/vnd.docker.distribution.manifest.v2+json"

typedef struct {
    int64_t offset, size; // its content in the tar file
    const char *link;     // the target of a symbolic link; NULL: it is a file
} tar_entry_t;

// Digests are 64 hex digits.
typedef struct {
    void *arg;
    void (*blob)(void *arg, const char *digest, const tar_entry_t *entry);
    void (*image)(void *arg, const char *name, const char *digest, const char *manifest);
} docker_archive_sink_t;

// Reports the blobs of each complete image, and then each of its names.
// `entries` maps the paths in the tar file `fd` to tar_entry_t.
void docker_archive_read(int fd, const map_t *entries, const docker_archive_sink_t *sink);
