// version - the one source of the versions that Troupe reports. CMake and scripts/package read
// TROUPE_VERSION from this file.
#pragma once

#define TROUPE_VERSION          "0.5.0"

// The Kubernetes release whose API is served, and the one before it.
#define KUBERNETES_MINOR        "36"
#define KUBERNETES_MINOR_BEFORE "35"
#define KUBERNETES_VERSION      "v1." KUBERNETES_MINOR ".0"

// The processor, by the name that Go and container images use.
#if defined(__x86_64__)
#define TROUPE_ARCH "amd64"
#elif defined(__aarch64__)
#define TROUPE_ARCH "arm64"
#else
#error "Troupe runs on amd64 and arm64"
#endif

// Returns the abbreviated commit of this build, with ".dirty" if files differed from it. Returns ""
// in a build outside of git and in unit tests.
const char *version_commit(void);

// Returns TROUPE_VERSION and the commit, as semver's build metadata allows: "0.2.0.g1a2b3c4".
const char *version_build(void);
