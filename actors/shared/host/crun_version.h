// crun_version - whether the machine's crun can run the containers of its containerd. Before
// 1.14.3 crun refuses newer versions of the OCI specification, which containerd writes since 1.7.
#pragma once

// Takes what the two programs print for --version. Pure. A text without a version fits nothing.
bool crun_version_fits(const char *crun, const char *containerd);
// Runs crun, and containerd if crun is old. That blocks for up to a tenth of a second.
bool crun_version_check(void);
