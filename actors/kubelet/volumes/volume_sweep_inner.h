// volume_sweep_inner - what the two files of a sweep (volume_sweep.h) share.
#pragma once
#include "actors/kubelet/volumes/volume_trash.h"
#include "troupe/node.pb-c.h"

typedef struct {
    arena_t *arena;
    const char *data_dir;
    pid_t mounts_of;
    const Node__HostSweep *request;
    Node__HostSweepReply *reply;
    volume_folders_t all;
    size_t failures;
    bool needs_room;            // the node would evict pods, and the trash is on that disk
    volume_shortage_t shortage; // valid with `needs_room`
} volume_sweep_t;

// ---- volume_sweep.c: changes the folders --------------------------------------------------------
void sweep_note_failure(volume_sweep_t *s, const why_t *why);
bool sweep_has_volume(const volume_sweep_t *s, const volume_folder_t *folder);
// Returns the name of the built-in volume's folder in which this `local` or `hostPath`
// PersistentVolume lies; "": none.
const char *sweep_folder_of(const volume_sweep_t *s, const Node__UserDisk *disk);

// ---- volume_damage.c: reports what needs a person -----------------------------------------------
bool sweep_lacks_folder(const volume_sweep_t *s, const Node__LocalVolume *volume);
void sweep_report_if_missing(volume_sweep_t *s, const Node__LocalVolume *volume);
void sweep_report_damage(volume_sweep_t *s);
void sweep_report_user_disks(volume_sweep_t *s);
