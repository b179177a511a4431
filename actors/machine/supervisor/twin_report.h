// twin_report - a child reports to the parent that this machine is a copy of another one.
#pragma once
#include "runtime/link/twin.h"

#define TWIN_REPORT_WORD "twin" // see child_status.h

extern const twin_policy_t twin_report_policy;
