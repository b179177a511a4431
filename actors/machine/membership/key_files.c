#include "actors/machine/membership/key_files.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zmq.h>

enum { FILE_MAX_BYTES = 4096 };

static err_t save(const char *path, mode_t mode, bool force, const text_t *text, why_t *why) {
    err_t err = (force ? fs_replace : fs_create)(path, text->at, text->len, mode, why);
    return err == ERR_EXISTS ? why_set(why, err, "%s exists; --force replaces it", path) : err;
}

static void print_cert(text_t *out, const char *name, const char *public_key,
                       const char *secret_key) {
    text_addf(out, "#  A CURVE certificate of troupe%s\nmetadata\n    name = \"%s\"\ncurve\n",
              secret_key ? ": SECRET, keep it on its own machine" : ", public", name);
    text_addf(out, "    public-key = \"%s\"\n", public_key);
    if (secret_key) text_addf(out, "    secret-key = \"%s\"\n", secret_key);
}

err_t key_files_create(const char *dir, const char *name, bool force, why_t *why) {
    char public_key[MACHINE_KEY_SIZE], secret_key[MACHINE_KEY_SIZE];
    if (zmq_curve_keypair(public_key, secret_key) < 0)
        return why_errno(why, errno, "make a key pair");
    err_t made = fs_make_dirs(dir, 0755, why);
    if (made) return made;
    CLEANUP(free_charp) char *public_path = str_printf("%s/%s.cert", dir, name);
    CLEANUP(free_charp) char *secret_path = str_printf("%s/%s.cert_secret", dir, name);
    text_t public_text = TEXT_HEAP, secret_text = TEXT_HEAP;
    print_cert(&public_text, name, public_key, NULL);
    print_cert(&secret_text, name, public_key, secret_key);
    err_t e = save(secret_path, 0600, force, &secret_text, why);
    if (!e) e = save(public_path, 0644, force, &public_text, why);
    explicit_bzero(secret_key, sizeof secret_key);
    explicit_bzero(secret_text.at, secret_text.len);
    text_done(&public_text);
    text_done(&secret_text);
    return e;
}

// The pair's public key, from the secret file: an interrupted start may have left that one alone.
static err_t read_public(const char *path, char ret[static MACHINE_KEY_SIZE], why_t *why) {
    char text[FILE_MAX_BYTES + 1];
    if (!fs_read_start(path, text, sizeof text)) return why_errno(why, errno, "%s", path);
    const char *key = strstr(text, "public-key = \"");
    bool is_read = key && sscanf(key, "public-key = \"%40[^\"]\"", ret) == 1 &&
                   strlen(ret) == MACHINE_KEY_SIZE - 1;
    explicit_bzero(text, sizeof text);
    return is_read ? ERR_OK
                   : why_set(why, ERR_CORRUPT,
                             "%1$s has no public key. For a new pair: sudo troupe accept loss %1$s",
                             path);
}

err_t key_files_open(const char *dir, const char *name, char ret[static MACHINE_KEY_SIZE],
                     why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s.cert_secret", dir, name);
    CLEANUP(free_charp) char *public_path = str_printf("%s/%s.cert", dir, name);
    bool is_new = fs_is_missing(path);
    if (is_new) (void)unlink(public_path); // it is of no use without its secret key
    err_t err = is_new ? key_files_create(dir, name, false, why) : ERR_OK;
    return err ? err : read_public(path, ret, why);
}

// ---- rotation -----------------------------------------------------------------------------------
void key_files_public(const char *dir, const char *name, char ret[static MACHINE_KEY_SIZE]) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s.cert_secret", dir, name);
    if (read_public(path, ret, NULL)) *ret = 0;
}

static err_t copy_from_next(const char *dir, const char *file, why_t *why) {
    CLEANUP(free_charp) char *from = str_printf("%s/" KEY_FILES_NEXT "/%s", dir, file);
    CLEANUP(free_charp) char *to = str_printf("%s/%s", dir, file);
    char text[FILE_MAX_BYTES + 1];
    if (!fs_read_start(from, text, sizeof text)) return why_errno(why, errno, "%s", from);
    err_t err = fs_replace(to, text, strlen(text), 0600, why);
    explicit_bzero(text, sizeof text);
    if (!err) unlink(from);
    return err;
}

err_t key_files_switch(const char *dir, const char *name, const char *public_key, why_t *why) {
    CLEANUP(free_charp) char *next_dir = str_printf("%s/" KEY_FILES_NEXT, dir);
    CLEANUP(free_charp) char *public_path = str_printf("%s/%s.cert", dir, name);
    CLEANUP(free_charp) char *next_public = str_printf("%s/%s.cert", next_dir, name);
    CLEANUP(free_charp) char *secret_file = str_printf("%s.cert_secret", name);
    char own[MACHINE_KEY_SIZE], next[MACHINE_KEY_SIZE];
    key_files_public(next_dir, name, next);
    err_t err = streq(next, public_key) ? copy_from_next(dir, secret_file, why) : ERR_OK;
    if (err) return err;
    key_files_public(dir, name, own);
    if (!streq(own, public_key))
        return why_set(why, ERR_NOT_FOUND,
                       "%s lacks the secret key for the new publicKey of Machine %s; this machine "
                       "goes on with the old one",
                       next_dir, name);
    text_t text = TEXT_HEAP;
    print_cert(&text, name, own, NULL);
    err = save(public_path, 0644, true, &text, why);
    text_done(&text);
    unlink(next_public);
    rmdir(next_dir);
    return err;
}
