// service - the parts of the kind Service that fill files of their own.
#pragma once
#include "runtime/api/kinds/kind.h"

kind_create_fn service_prepare_create; // service_strategy.c
kind_update_fn service_prepare_update;
kind_validate_fn service_validate, service_validate_status; // service_validate.c
