// k3s_storage - keeps the volumes of k3s where its uninstall script does not reach them.
//
//     K3S/storage ──link──► DATA/volumes/.from-k3s
//
// The script deletes only the link. k3s follows it, so the way back stays open.
#pragma once
#include "runtime/base/why.h"

#define K3S_STORAGE_KEPT "volumes/.from-k3s" // in the data folder

// Moves the folder, and leaves the link. Call it only while k3s is stopped. It does nothing if the
// folder has no data, or cannot be renamed to that disk; `troupe import --finish` explains that.
err_t k3s_storage_take(const char *data, const char *k3s_data, why_t *why) MUST_USE;
// Makes the link again, after k3s was uninstalled too early.
err_t k3s_storage_relink(const char *data, const char *k3s_data, why_t *why) MUST_USE;
// Undoes the move, if the link is still there.
err_t k3s_storage_give_back(const char *data, const char *k3s_data, why_t *why) MUST_USE;
