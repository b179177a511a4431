// in_namespace - objects of one namespace, of any kind that a controller follows: whole where a row
// wants them whole, else their metadata.
#pragma once
#include "actors/controllers/controller.h"

records_t controller_in_namespace(controller_t *c, const kind_t *kind, const char *ns);
