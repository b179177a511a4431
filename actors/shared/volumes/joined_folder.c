#include "actors/shared/volumes/joined_folder.h"
#include "actors/shared/volumes/host_data.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/format/json_writer.h"

constexpr size_t FOLDER_BYTES_MAX = 300;

bool joined_folder_is_meant(const char *text) { return strchr(text, ':'); }

const char *joined_folder_trim(arena_t *arena, const char *text) {
    size_t len = strlen(text);
    while (len > 1 && text[len - 1] == '/' && text[len - 2] != ':') len--;
    return arena_strndup(arena, text, len);
}

static bool is_plain(const char *path) {
    return !strstr(path, "//") && !strstr(path, "/./") && !strstr(path, "/../") &&
           !has_suffix(path, "/") && !has_suffix(path, "/.") && !has_suffix(path, "/..");
}

const char *joined_folder_mistake(const char *text) {
    const size_t node_len = strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789-.");
    if (!node_len || !has_prefix(text + node_len, ":/")) return "want NODE:/PATH";
    const char *path = joined_folder_path(text);
    if (strlen(text) > FOLDER_BYTES_MAX) return "it is longer than 300 bytes";
    if (streq(path, "/") || !host_data_may_be_at(path, nullptr))
        return "it is a folder of the system";
    if (!is_plain(path)) return "write its path without `.`, `..` and further slashes";
    // restic divides the tags of a copy at commas.
    for (const char *at = path; *at; at++)
        if (*at == ',' || (unsigned char)*at < ' ')
            return "its path has a comma or a control character";
    return nullptr;
}

const char *joined_folder_of(const Core__PersistentVolume *volume) {
    const Core__CSIPersistentVolumeSource *csi = volume_csi(volume);
    if (!csi || !streq(or_empty(csi->driver), JOINED_FOLDER_DRIVER)) return nullptr;
    return joined_folder_mistake(or_empty(csi->volumehandle)) ? nullptr : csi->volumehandle;
}

const char *joined_folder_node(arena_t *arena, const char *folder) {
    return arena_strndup(arena, folder, strcspn(folder, ":"));
}

const char *joined_folder_path(const char *folder) {
    const char *colon = strchr(folder, ':');
    assert(colon);
    return colon + 1;
}

const char *joined_folder_volume_name(arena_t *arena, const char *folder) {
    return arena_printf(arena, "folder-%.24s", csi_hash(arena, folder));
}

// The claimRef makes `get pv` print the folder in the column CLAIM.
const char *joined_folder_manifest(arena_t *arena, const char *folder) {
    return json_printf(arena,
                       "{'apiVersion':'v1','kind':'PersistentVolume','metadata':{'name':'%s'},"
                       "'spec':{'capacity':{'storage':'1'},'accessModes':['ReadWriteOnce'],"
                       "'claimRef':{'namespace':'%s:','name':'%s'},"
                       "'csi':{'driver':'" JOINED_FOLDER_DRIVER "','volumeHandle':'%s'}}}",
                       joined_folder_volume_name(arena, folder), joined_folder_node(arena, folder),
                       joined_folder_path(folder) + 1, folder);
}

bool joined_folder_is_on(const char *folder, const char *node) {
    return has_prefix(folder, node) && folder[strlen(node)] == ':';
}

bool joined_folder_any_holds(const ProtobufCMessage *const *volumes, size_t len, const char *node,
                             const char *path) {
    for (size_t i = 0; i < len; i++) {
        const char *folder = joined_folder_of((const Core__PersistentVolume *)volumes[i]);
        if (folder && (is_empty(node) || joined_folder_is_on(folder, node)) &&
            host_data_is_within(path, joined_folder_path(folder)))
            return true;
    }
    return false;
}
