// status_page - writes the output of `troupe status`: a summary, and then the problems. Pure.
#pragma once
#include "actors/shared/status/cluster_status.h"

void status_page_print(const cluster_status_t *status, const problems_t *problems, text_t *out);
// Writes one line of JSON. It lacks `store` and `nodes` if they were not read.
void status_page_print_json(const cluster_status_t *status, const problems_t *problems,
                            text_t *out);
