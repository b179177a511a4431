// yaml_reader - reads the events of libyaml from a text of a peer or a user.
//
// libyaml compares each %TAG directive with all earlier ones before it returns an event, and copies
// a directive's prefix for each tag. So the reader gives it the text in pieces, and checks the
// directives between them. The caller limits the depth and the number of events.
#pragma once
#include "runtime/base/bytes.h"
#include <yaml.h>

typedef struct {
    yaml_parser_t parser; // has the error after a failure
    bytes_t rest;
} yaml_reader_t;

// The reader must stay at its address. Returns false if there is no memory.
bool yaml_reader_init(yaml_reader_t *reader, bytes_t text) MUST_USE;
// Returns false after an error. Else the caller deletes the event.
bool yaml_reader_next(yaml_reader_t *reader, yaml_event_t *ret_event) MUST_USE;
void yaml_reader_done(yaml_reader_t *reader);
