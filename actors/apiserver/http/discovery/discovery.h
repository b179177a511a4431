// discovery - the documents that tell clients which groups, versions and resources exist. Pure:
// written from the kinds of a scheme and from what other API servers have answered.
#pragma once
#include "actors/apiserver/http/discovery/group_versions.h"
#include "runtime/base/text.h"

// The old form: /api, /apis, /apis/GROUP, and the resources of one group and version. False: there
// is no such group or version.
void discovery_core(const char *server_address, text_t *out);
void discovery_groups(const group_versions_t *all, text_t *out);
bool discovery_group(const group_versions_t *all, const char *group, text_t *out);
bool discovery_resources(const scheme_t *s, const char *group, const char *version, text_t *out);

bool discovery_has_group(const scheme_t *s, const char *group);
// ", "/apis/GROUP", "/apis/GROUP/VERSION" … of each, for the list of all paths.
void discovery_paths(const group_versions_t *all, text_t *out);

// The aggregated form (apidiscovery.k8s.io/v2): /api with the core group, or /apis with the others.
void discovery_aggregated(const scheme_t *s, const group_versions_t *all, bool is_core,
                          text_t *out);
