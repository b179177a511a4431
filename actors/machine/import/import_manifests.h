// import_manifests - notes what becomes of the user's files in k3s' folder of manifests, and gives
// their objects to Troupe's folder.
#pragma once
#include "actors/machine/import/k3s_files.h"

// `scheme` has the kinds of the imported cluster.
void import_manifests_check(const k3s_files_t *k3s, const scheme_t *scheme, import_objects_t *all);
