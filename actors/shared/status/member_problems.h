// member_problems - finds the problems of the store and of its members. Pure.
#pragma once
#include "actors/shared/status/cluster_status.h"

void member_problems_find(const cluster_status_t *status, problems_t *out); // needs status->store
