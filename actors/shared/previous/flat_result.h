// flat_result - converts between the typed results of steps and the one result of 0.4.0. Pure.
//
// That release has the fields of all results in StepResult itself, with the same numbers.
#pragma once
#include <protobuf-c/protobuf-c.h>

// Copies the fields whose numbers both messages have. `to` borrows their texts and lists.
void previous_result_copy(const ProtobufCMessage *from, ProtobufCMessage *to);
