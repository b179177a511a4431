// subpath_links - resolves the symbolic links of a sub-path that stay inside its volume.
#pragma once

// Returns the sub-path without such links (*returned*). Other links remain in it. Containers can
// change the volume at any time, so the caller must open the result without following links.
char *subpath_resolve_links(const char *volume, const char *below);
