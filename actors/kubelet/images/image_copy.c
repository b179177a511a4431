#include "actors/kubelet/images/image_copy.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/vec.h"
#include "runtime/format/hex.h"
#include "runtime/format/human_bytes.h"
#include "runtime/format/json_writer.h"
#include <errno.h>
#include <fcntl.h>
#include <gnutls/crypto.h>
#include <sys/statvfs.h>
#include <unistd.h>

constexpr int64_t BLOCK_BYTES = 512;
constexpr int64_t OCTAL_SIZE_LIMIT = 1LL << 33; // eleven digits
constexpr size_t SHA256_BYTES = 32;
// Without this, the last sync would write gigabytes at once, and delay those of the store.
constexpr int64_t SYNC_EVERY_BYTES = 16 << 20;

// The ustar header of POSIX.
typedef struct {
    char name[100], mode[8], uid[8], gid[8], size[12], time[12], checksum[8];
    char type, link[100], magic[6], version[2], unused[247];
} tar_header_t;
static_assert(sizeof(tar_header_t) == BLOCK_BYTES);

struct image_copy {
    arena_t arena;
    const image_folder_t *folder;
    const Images__Inventory *images;
    int full_percent;
    int fd;
    VEC(const Images__Blob *) blobs; // each once
    size_t blobs_written;
    int64_t offset; // in the next blob
    int64_t missing_bytes, unsynced_bytes;
    gnutls_hash_hd_t hash;
};

// ---- the tar file -------------------------------------------------------------------------------
static err_t put(image_copy_t *c, const void *bytes, size_t len, why_t *why) {
    for (size_t at = 0; at < len;) {
        const ssize_t written = write(c->fd, (const char *)bytes + at, len - at);
        if (written < 0) return why_errno(why, errno, "write to %s", c->folder->path);
        at += (size_t)written;
    }
    c->unsynced_bytes += (int64_t)len;
    if (c->unsynced_bytes < SYNC_EVERY_BYTES) return ERR_OK;
    c->unsynced_bytes = 0;
    return fdatasync(c->fd) ? why_errno(why, errno, "write to %s", c->folder->path) : ERR_OK;
}

static err_t put_header(image_copy_t *c, const char *name, int64_t size, why_t *why) {
    tar_header_t h = {.mode = "0000644",
                      .uid = "0000000",
                      .gid = "0000000",
                      .time = "00000000000",
                      .type = '0',
                      .magic = "ustar",
                      .version = {'0', '0'}};
    (void)snprintf(h.name, sizeof h.name, "%s", name);
    if (size < OCTAL_SIZE_LIMIT) {
        (void)snprintf(h.size, sizeof h.size, "%011llo", (long long)size & (OCTAL_SIZE_LIMIT - 1));
    } else {
        h.size[0] = (char)0x80; // base 256, as GNU tar writes it
        for (size_t i = 0; i < sizeof size; i++)
            h.size[sizeof h.size - 1 - i] = (char)(size >> (8 * i));
    }
    memset(h.checksum, ' ', sizeof h.checksum);
    unsigned sum = 0;
    for (size_t i = 0; i < sizeof h; i++) sum += ((const uint8_t *)&h)[i];
    (void)snprintf(h.checksum, sizeof h.checksum, "%06o", sum & 0777777);
    return put(c, &h, sizeof h, why);
}

static const char zeros[2 * BLOCK_BYTES];

static err_t put_padding(image_copy_t *c, int64_t size, why_t *why) {
    return put(c, zeros, (size_t)((BLOCK_BYTES - size % BLOCK_BYTES) % BLOCK_BYTES), why);
}

static err_t put_file(image_copy_t *c, const char *name, const char *text, why_t *why) {
    const size_t len = strlen(text);
    err_t err = put_header(c, name, (int64_t)len, why);
    if (!err) err = put(c, text, len, why);
    return err ? err : put_padding(c, (int64_t)len, why);
}

// ---- the images ---------------------------------------------------------------------------------
// It is checked for each part, since others write to the disk, too.
static err_t check_room(image_copy_t *c, why_t *why) {
    struct statvfs disk;
    if (fstatvfs(c->fd, &disk)) return why_errno(why, errno, "%s", c->folder->path);
    const double size = (double)disk.f_blocks * (double)disk.f_frsize;
    const double left = (double)disk.f_bavail * (double)disk.f_frsize - (double)c->missing_bytes;
    if (left >= size * (100 - c->full_percent) / 100) return ERR_OK;
    int64_t bytes = 0;
    for (size_t i = 0; i < c->blobs.len; i++) bytes += c->blobs.at[i]->size;
    return why_set(why, ERR_DISK_FULL, "with its %s, the disk of %s would be more than %d%% full",
                   human_bytes(&c->arena, (uint64_t)bytes), c->folder->path, c->full_percent);
}

static err_t finish(image_copy_t *c, why_t *why) {
    const Images__Inventory *all = c->images;
    const char **names = ARENA_ARRAY(&c->arena, const char *, all->n_images + 1);
    text_t index = {.arena = &c->arena};
    json_addf(&index, "{'schemaVersion':2,'manifests':[");
    for (size_t i = 0; i < all->n_images; i++) {
        const Images__Image *image = all->images[i];
        names[i] = image->name;
        if (i) text_addc(&index, ',');
        json_addf(&index,
                  "{'mediaType':'%s','digest':'%s','size':%lld,"
                  "'annotations':{'io.containerd.image.name':'%s'}}",
                  image->media_type, image->blobs[0]->digest, (long long)image->blobs[0]->size,
                  image->name);
    }
    text_add(&index, "]}");
    err_t err = put_file(c, "oci-layout", "{\"imageLayoutVersion\":\"1.0.0\"}", why);
    if (!err) err = put_file(c, "index.json", index.at, why);
    if (!err) err = put(c, zeros, sizeof zeros, why);
    return err ? err : image_folder_add_copy(c->folder, c->fd, names, all->images[0]->time_ns, why);
}

static err_t end_blob(image_copy_t *c, const Images__Blob *blob, why_t *why) {
    uint8_t hash[SHA256_BYTES];
    char hex[2 * SHA256_BYTES + 1];
    gnutls_hash_output(c->hash, hash); // also begins the next hash
    hex_print(hash, sizeof hash, HEX_LOWER, hex);
    if (!streq(hex, blob->digest + strlen("sha256:")))
        return why_set(why, ERR_CORRUPT, "its blob %s is damaged there", blob->digest);
    c->offset = 0;
    c->blobs_written++;
    const err_t err = put_padding(c, blob->size, why);
    return err || c->blobs_written < c->blobs.len ? err : finish(c, why);
}

err_t image_copy_add(image_copy_t *c, bytes_t part, why_t *why) {
    assert(c->blobs_written < c->blobs.len);
    const Images__Blob *blob = c->blobs.at[c->blobs_written];
    const int64_t rest = blob->size - c->offset;
    if ((int64_t)part.len > rest || (!part.len && rest))
        return why_set(why, ERR_CORRUPT, "its blob %s has another size there", blob->digest);
    err_t err = check_room(c, why);
    if (!err && !c->offset) {
        CLEANUP(free_charp)
        char *name = str_printf("blobs/sha256/%s", blob->digest + strlen("sha256:"));
        err = put_header(c, name, blob->size, why);
    }
    if (!err) err = put(c, part.at, part.len, why);
    if (err) return err;
    (void)gnutls_hash(c->hash, part.at, part.len);
    c->offset += (int64_t)part.len;
    c->missing_bytes -= (int64_t)part.len;
    return c->offset == blob->size ? end_blob(c, blob, why) : ERR_OK;
}

image_copy_need_t image_copy_need(const image_copy_t *c) {
    if (c->blobs_written == c->blobs.len) return (image_copy_need_t){};
    return (image_copy_need_t){.digest = c->blobs.at[c->blobs_written]->digest,
                               .offset = c->offset};
}

static void list_blobs(image_copy_t *c) {
    CLEANUP(map_done) map_t listed = {};
    for (size_t i = 0; i < c->images->n_images; i++) {
        const Images__Image *image = c->images->images[i];
        assert(image->n_blobs);
        for (size_t k = 0; k < image->n_blobs; k++) {
            if (map_get(&listed, image->blobs[k]->digest)) continue;
            map_put(&listed, image->blobs[k]->digest, c);
            vec_push(&c->blobs, image->blobs[k]);
            c->missing_bytes += image->blobs[k]->size;
        }
    }
}

static err_t open_file(image_copy_t *c, why_t *why) {
    if (gnutls_hash_init(&c->hash, GNUTLS_DIG_SHA256))
        return why_set(why, ERR_UNSUPPORTED, "SHA-256 is not available");
    const err_t err = fs_make_dirs(c->folder->path, 0700, why);
    if (err) return err;
    c->fd = open(c->folder->path, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
    return c->fd < 0 ? why_errno(why, errno, "write to %s", c->folder->path) : check_room(c, why);
}

err_t image_copy_new(const image_folder_t *folder, bytes_t images, int full_percent,
                     image_copy_t **ret_copy, why_t *why) {
    image_copy_t *c = NEW(image_copy_t);
    *c = (image_copy_t){.folder = folder, .full_percent = full_percent, .fd = -1};
    c->images = msg_unpack_own(&c->arena, &images__inventory__descriptor, images);
    assert(c->images->n_images);
    list_blobs(c);
    const err_t err = open_file(c, why);
    if (err) image_copy_destroy(&c);
    *ret_copy = c;
    return err;
}

void image_copy_destroy(image_copy_t **copy) {
    image_copy_t *c = x_steal(copy);
    if (!c) return;
    if (c->hash) gnutls_hash_deinit(c->hash, nullptr);
    close_fdp(&c->fd);
    vec_done(&c->blobs);
    arena_done(&c->arena);
    free(c);
}
