// folder_content - tells a folder with a user's data from one that only has its path.
//
// A new disk, a mount point and the folders that the kubelet makes for pods are no data.
#pragma once

// volume_history.h has its value. It shows that a copy was made from the folder, or the reverse.
#define FOLDER_HISTORY_ATTRIBUTE "trusted.troupe.copies"

typedef struct {
    bool has_data;  // the attribute, anything but folders and mounts, or what cannot be read
    bool has_mount; // it is a mount point, or contains one; the search ends at the first data
} folder_content_t;

// Follows no link below the folder, and enters no mount.
folder_content_t folder_content_read(int fd);
