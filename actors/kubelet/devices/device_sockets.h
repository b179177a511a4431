// device_sockets - the folders below the kubelet's rootDir that have sockets for devices.
#pragma once

#define DEVICE_PLUGINS_FOLDER "device-plugins"
#define POD_RESOURCES_FOLDER  "pod-resources"

// Deletes the sockets in a folder, and nothing else.
void device_sockets_remove(const char *folder);
// Deletes the sockets in both folders, and then each folder that is empty.
void device_sockets_reset(const char *root_dir);
