// setting_docs - describes the settings: for the terminal, for the manual and for editors. Pure.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// Explains one setting of a machine or of the cluster. `key` NULL: lists all, a line each.
err_t setting_docs_explain(text_t *out, const char *key, why_t *why) MUST_USE;
// Adds the tables of docs/reference/settings.md.
void setting_docs_reference(text_t *out);
// Adds the JSON schema of config.yaml.
void setting_docs_schema(text_t *out);
