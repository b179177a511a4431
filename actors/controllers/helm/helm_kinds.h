// helm_kinds - writes the CustomResourceDefinitions of HelmChart and HelmChartConfig. Pure.
//
// The fields are those of k3s' helm-controller.
#pragma once
#include "runtime/base/arena.h"

typedef enum { HELM_CHARTS, HELM_CONFIGS, HELM_KINDS } helm_kind_t;
extern const char *const helm_plurals[HELM_KINDS];

const char *helm_kinds_definition(arena_t *arena, helm_kind_t kind); // JSON
