// device_mount - mounts the disk or partition of a `local` volume. It blocks.
//
// Only a blank device is formatted: its first and last 4 MiB are read without error, and hold only
// zeros. Signatures and partition tables lie there. A test for known signatures would also format a
// file system whose superblock is damaged.
#pragma once
#include "runtime/base/why.h"
#include "troupe/mounts.pb-c.h"

// Checks the file system first, unless the device is in use. It may be mounted several times.
err_t device_mount(const Node__HostMount *request, why_t *why) MUST_USE;
// Tests an open device or file.
err_t device_is_blank(int fd, bool *ret_is_blank, why_t *why) MUST_USE;
