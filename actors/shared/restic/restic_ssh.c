#include "actors/shared/restic/restic_ssh.h"
#include "runtime/base/text.h"
#include "runtime/format/base64.h"
#include <errno.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define LETTERS_AND_DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

// restic splits the command at spaces and commas, and ssh takes "-…" for an option.
static bool is_plain_name(const char *text) {
    return *text && *text != '-' && !text[strspn(text, LETTERS_AND_DIGITS "._-:@")];
}

// The forms are sftp:[USER@]HOST:FOLDER and sftp://[USER@]HOST[:PORT]/FOLDER.
const char *restic_ssh_server(arena_t *arena, const char *repository) {
    if (!has_prefix(repository, "sftp:")) return NULL;
    const bool is_url = has_prefix(repository, "sftp://");
    const char *start = repository + strlen(is_url ? "sftp://" : "sftp:");
    char *host = arena_strndup(arena, start, strcspn(start, is_url ? "/" : ":"));
    char *at = strrchr(host, '@'), *user = at ? host : NULL, *port = NULL;
    if (at) {
        *at = 0;
        host = at + 1;
    }
    if (*host == '[') {
        port = host + 1;
        host = strsep(&port, "]");
        port = port && *port == ':' ? port + 1 : NULL;
    } else {
        port = host;
        host = strsep(&port, ":");
    }
    if (!is_plain_name(host) || (user && !is_plain_name(user)) || (port && !is_plain_name(port)))
        return NULL;
    return arena_printf(arena, "-p %s%s%s %s", port ? port : "22", user ? " -l " : "",
                        or_empty(user), host);
}

const char *restic_ssh_host_keys(arena_t *arena, const char *text) {
    text_t keys = {.arena = arena};
    char *rest = arena_strdup(arena, text);
    for (char *line; (line = strsep(&rest, "\n"));) {
        if (*line == '#' || *line == '@') continue; // a comment, a CA or a revoked key
        const char *type = "";
        for (const char *word; (word = strsep(&line, " \t\r")); type = word)
            if (has_prefix(word, "AAAA") &&
                (has_prefix(type, "ssh-") || has_prefix(type, "ecdsa-")))
                text_addf(&keys, "%s%s %s", keys.len ? "," : "", type, word);
    }
    return text_str(&keys);
}

static const char *value_of(const char *const *environment, const char *prefix) {
    while (*environment && !has_prefix(*environment, prefix)) environment++;
    return *environment ? *environment + strlen(prefix) : "";
}

// ssh closes the descriptors that it inherits, so the path names those of restic.
static err_t open_in_memory(arena_t *arena, const char *bytes, size_t len, const char **ret_path,
                            why_t *why) {
    const int fd = memfd_create("ssh", 0);
    if (fd < 0 || fchmod(fd, 0600) || write(fd, bytes, len) != (ssize_t)len)
        return why_errno(why, errno, "make a file in memory");
    *ret_path = arena_printf(arena, "/proc/%d/fd/%d", (int)getpid(), fd);
    return ERR_OK;
}

// restic may exit before it has passed the reason of a failure on, so ssh writes that itself.
err_t restic_ssh_option(arena_t *arena, const char *repository, const char *const *environment,
                        const char **ret_option, why_t *why) {
    const char *encoded = value_of(environment, RESTIC_SSH_KEY "=");
    char *host_keys = arena_strdup(arena, value_of(environment, RESTIC_SSH_HOST_KEY "="));
    *ret_option = NULL;
    if (!has_prefix(repository, "sftp:") || (!*encoded && !*host_keys)) return ERR_OK;
    size_t key_len = 0;
    const char *server = restic_ssh_server(arena, repository), *key_path = "", *hosts_path = "";
    const char *key = base64_decode(arena, encoded, strlen(encoded), &key_len);
    if (!server)
        return why_set(why, ERR_INVALID,
                       "want sftp:USER@HOST:/FOLDER or sftp://USER@HOST:PORT//FOLDER");
    if (!key || !key_len || !*host_keys)
        return why_set(why, ERR_INVALID,
                       "SFTP needs both " RESTIC_SSH_KEY ", in base64, and " RESTIC_SSH_HOST_KEY);
    text_t hosts = {.arena = arena};
    for (const char *one; (one = strsep(&host_keys, ","));) text_addf(&hosts, "* %s\n", one);
    err_t err = open_in_memory(arena, key, key_len, &key_path, why);
    if (!err) err = open_in_memory(arena, hosts.at, hosts.len, &hosts_path, why);
    if (err) return err;
    *ret_option = arena_printf(
        arena,
        "--option=sftp.command=ssh -F /dev/null -oBatchMode=yes -oIdentitiesOnly=yes "
        "-oIdentityAgent=none -oStrictHostKeyChecking=yes -oUpdateHostKeys=no "
        "-oGlobalKnownHostsFile=/dev/null -oUserKnownHostsFile=%s -oServerAliveInterval=60 -i %s "
        "-E /proc/%d/fd/2 %s -s sftp",
        hosts_path, key_path, (int)getpid(), server);
    return ERR_OK;
}

err_t restic_ca_option(arena_t *arena, const char *const *environment, const char **ret_option,
                       why_t *why) {
    const char *encoded = value_of(environment, RESTIC_CA "="), *path = "";
    size_t len = 0;
    *ret_option = NULL;
    if (!*encoded) return ERR_OK;
    const char *certificates = base64_decode(arena, encoded, strlen(encoded), &len);
    if (!certificates) return why_set(why, ERR_INVALID, RESTIC_CA " is not in base64");
    const err_t err = open_in_memory(arena, certificates, len, &path, why);
    *ret_option = arena_printf(arena, "--cacert=%s", path);
    return err;
}
