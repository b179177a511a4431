// pod_links - gives each pod the folder ROOT/pods/UID, in which backup tools search for volumes.
//
// Drivers mount their volumes there (pod_driver_volumes.h). Other volumes with data get a symbolic
// link at the path that they have in Kubernetes:
//
//     ROOT/pods/UID/volumes/kubernetes.io~empty-dir/NAME
//     ROOT/pods/UID/volumes/kubernetes.io~local-volume/NAME
//     ROOT/pods/UID/volumes/kubernetes.io~csi/NAME/mount      of a built-in class
//
// Velero passes such a path to a pod as a hostPath, so a link is enough. With a bind mount, the
// uninstall script of a former cluster could delete the data together with ROOT.
//
// A pod does not need these files, and a user without root cannot write ROOT. So errors are
// ignored.
#pragma once

// Makes a link to `target` at `path`, or a folder if `target` is empty. A folder of a former
// cluster at `path` is called PATH.former while the link exists.
void pod_links_put(const char *path, const char *target);
// Removes the links and the empty folders of ROOT/pods/UID. It changes no volume of a driver.
// The pod has ended, so its emptyDir volumes from a former cluster are deleted, as in Kubernetes.
void pod_links_remove(const char *folder);
// Removes the links of each pod that has a folder in DATA/pods, and deletes no data. The other pods
// belong to another kubelet.
void pod_links_remove_all(const char *data_dir, const char *root_dir);
