// cluster_drawing - a picture of a cluster as SVG: its processes, their actors, and the links
// between the processes. Pure.
//
// Processes with the same roles and the same links share a frame, and a line between two frames
// stands for all links between their processes. So 20 workers need one line to their 3 masters, not
// 60, and a worker that lacks a link stands out, because it has a frame of its own.
#pragma once
#include "cli/troupe/view/cluster_parts.h"
#include "runtime/base/text.h"

// Appends the whole picture.
void cluster_drawing(const cluster_parts_t *parts, text_t *out);
