// payload - the files of a volume that are made from objects (ConfigMap, Secret, token, downward
// API). They change all at once: a program never sees old and new ones together.
//
//     VOLUME/..2026_12_22_06_10_47.123456/key        the files
//     VOLUME/..data ─► ..2026_12_22_06_10_47.123456   renamed into place
//     VOLUME/key ─► ..data/key
//
// Kubernetes' kubelet makes the same links, and some programs watch "..data" for changes.
#pragma once
#include "runtime/base/why.h"
#include "troupe/node.pb-c.h"

// `step` is of kind FILES; its folder exists. Files that are as wanted are not touched.
err_t payload_put(const Node__HostStep *step, why_t *why) MUST_USE;
