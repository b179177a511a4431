// import_advice - notes what the user must prepare on the machines, since the import cannot do it.
#pragma once
#include "actors/machine/import/import_plan.h"

// Call it when the plan has its settings, and before objects are left out.
void import_advise(import_plan_t *plan);
