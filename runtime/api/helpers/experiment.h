// experiment - names what the validation of an Experiment and the chaos actor share.
#pragma once

// Begins a target "pods/NAMESPACE/PATTERN". "pod/" names actors.
#define EXPERIMENT_PODS "pods/"
