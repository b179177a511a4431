// envtest - lets Troupe take the place of kube-apiserver and etcd in Go's envtest.
//
// The folder that KUBEBUILDER_ASSETS names has links of these two names to this program, and the
// file troupe.yaml, which says whether controllers and nodes run. cmd.h declares the entry.
#pragma once
#include "cli/dev/dev_topology.h"

// Makes or updates that folder. It also links kubectl, if PATH has one. ERR_EXISTS: the folder has
// a file of one of the two names that is not a link; nothing is changed.
err_t envtest_make_assets(const char *folder, const dev_shape_t *shape, why_t *why) MUST_USE;
