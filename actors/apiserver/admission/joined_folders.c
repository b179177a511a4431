// joined_folders - lets only an administrator add a folder of a node to the backups.
//
// A backup reads that folder as root, and a restore writes it. The source of a PersistentVolume
// cannot change, so only its creation is checked.
#include "actors/apiserver/admission/plugins.h"
#include "actors/shared/volumes/joined_folder.h"
#include "runtime/api/helpers/volumes.h"

bool joined_folders_validate(deciding_t *d) {
    if (d->r->stored != &persistentvolume_kind || d->change != CHANGE_CREATE) return true;
    const Core__PersistentVolume *volume = (const Core__PersistentVolume *)d->obj;
    const Core__CSIPersistentVolumeSource *csi = volume_csi(volume);
    if (!csi || !streq(or_empty(csi->driver), JOINED_FOLDER_DRIVER)) return true;
    // The controllers create it for an undelete, which only an administrator can begin.
    if (!plugin_has_all_rights(d) && !identity_is_role(&d->r->who, "controllers"))
        return plugin_forbid(d, "only a user with the role cluster-admin may add a folder of a "
                                "node to the backups");
    const char *folder = joined_folder_of(volume);
    if (folder &&
        streq(or_empty(volume->metadata->name), joined_folder_volume_name(d->arena, folder)))
        return true;
    return plugin_forbid(d, "a volume of the driver " JOINED_FOLDER_DRIVER
                            " is made by `troupe volume add-folder`");
}
