// registry - a read-only OCI registry on loopback that serves a folder of images.
//
// containerd asks it first for the images that it has (pull_source.h), so every pull policy
// works on a machine without a network. The folder holds OCI image layouts, as directories or as
// tar files, and files of `docker save` (docker_archive.h). In a layout, an
// image's name is its annotation io.containerd.image.name
// ("docker.io/library/nginx:latest"), else org.opencontainers.image.ref.name: a whole name, or a
// tag of the name that the file bears. The folder is read again when one of its files changed. What
// is asked and not there is 404: containerd then goes on to the real registry. A second folder can
// hold images that were installed with the program; those of the first have precedence. Installed
// images with names of Docker Hub are stand-ins: they are served under image_stand_in_name only.
// A removed image (image_marks.h) is not served, although its archive may be there.
//
// Runs in the owner's loop: watch registry_fd for EPOLLIN, call registry_serve when it is ready and
// when registry_timeout_ms has passed. Source: OCI distribution spec 1.0 (pull), image layout 1.0.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/images.pb-c.h"
#include "troupe/node.pb-c.h"

enum {
    REGISTRY_IMAGES_MAX = 1000,
    REGISTRY_BLOBS_MAX = 20000,
    REGISTRY_INDEX_MAX_BYTES = 1 << 20, // an index.json or a manifest that is parsed
    REGISTRY_CONNECTIONS_MAX = 64,
    REGISTRY_PART_MAX_BYTES = 256 << 10,
};

// A second name of the installed busybox. A node that has pulled it still has no stand-in.
#define REGISTRY_CHECK_IMAGE "check.troupe.invalid/busybox:latest"

typedef struct registry registry_t;
// Listens on 127.0.0.1, `port` 0: any. The folders need not exist yet; `installed_dir` may be NULL.
err_t registry_new(const char *images_dir, const char *installed_dir, uint16_t port,
                   registry_t **ret_registry, why_t *why) MUST_USE;
// PREFIX/share/troupe/images of the running program, PREFIX/bin/troupe. *returned*; NULL: not
// known.
char *registry_installed_dir(void) MUST_USE;
// Names the folder that has plain copies of the compressed archives (unpacker.h).
void registry_set_unpacked_dir(registry_t *registry, const char *dir);
// Replaces the list of versions that are not served by their names.
void registry_set_outdated(registry_t *registry, const Images__Outdated *outdated);
// Answers the requests for what the folders lack (master_images.h).
struct MHD_Connection;
typedef struct {
    void *arg;
    // Queues a response or suspends the connection; false: not found. `name` is as in ReadImage.
    // It is called again after each resume, with the `*state` that it has set.
    bool (*answer)(void *arg, struct MHD_Connection *c, const char *name, bool is_manifest,
                   void **state);
    void (*done)(void *arg, void *state); // the request has ended
} registry_source_t;
void registry_set_source(registry_t *registry, registry_source_t source);
// Reads for another node, which gets no installed image by its name. NULL: not found.
const Node__ImagePart *registry_read(registry_t *registry, arena_t *arena,
                                     const Node__ReadImage *request);
void registry_destroy(registry_t **registry);
uint16_t registry_port(const registry_t *registry);
// Returns the header Authorization that a request for an image needs: every local account can
// connect. It is random, and new for each registry.
const char *registry_authorization(const registry_t *registry);
int registry_fd(const registry_t *registry); // an epoll descriptor
void registry_serve(registry_t *registry);
int64_t registry_timeout_ms(
    const registry_t *registry); // until registry_serve must be called anyway; -1: not
// Is this image in the folder? `ref` as a pod names it ("nginx", "docker.io/library/nginx:1").
bool registry_has(registry_t *registry, const char *ref);
// Returns the sorted names of the images in the user's folder; none if it has HOST_DATA_NO_BACKUP.
// NULL: the folder hangs.
const Node__ImportedImages *registry_imported(registry_t *registry, arena_t *arena);
// Returns a message if the images folder hung at its last use, and still does. Else NULL.
const char *registry_find_hang(registry_t *registry);
// Returns the sorted names of the images in a plain tar file. The list ends with NULL.
const char **registry_archive_names(arena_t *arena, const char *path);
// Returns the images of a plain tar file or a layout, with their blobs. The list ends with NULL.
// Any thread may call it.
Images__Image **registry_describe(arena_t *arena, const char *path);

// "nginx" -> "docker.io/library/nginx:latest": the whole name of an image. *returned*; NULL: not a
// name.
char *image_whole_name(const char *ref) MUST_USE;
// Returns the name that a stand-in for this image would have. *returned*; NULL: there can be none.
char *image_stand_in_name(const char *ref) MUST_USE;
