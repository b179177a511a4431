// authorizer - answers the questions that policies and match conditions ask about rights. Pure.
#pragma once
#include "actors/apiserver/decision/decide.h"
#include "runtime/api/cel/cel.h"

// Returns the variable `authorizer` for the user and the resource of the request.
cel_value_t authorizer_of(const deciding_t *d);
