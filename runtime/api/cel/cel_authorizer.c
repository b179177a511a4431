// cel_authorizer - builds a question to the authorizer step by step, and reads the decision.
#include "runtime/api/cel/cel_authorizer.h"
#include "runtime/api/cel/cel_check.h"
#include "runtime/api/cel/cel_parts.h"

enum { CHECK_STEPS = 20 * 1000 }; // a check reads all bindings of the user

typedef struct {
    cel_decl_kind_t kind; // the authorizer, one of the checks, or the decision
    const cel_authorizer_t *authorizer;
    cel_access_t access;
    bool is_allowed;
    const char *reason;
} cel_question_t;

static cel_value_t value_of(arena_t *arena, const cel_question_t *question) {
    return (cel_value_t){.type = CEL_AUTHORIZER,
                         .parts = arena_dup(arena, question, sizeof *question)};
}

cel_value_t cel_of_authorizer(arena_t *arena, const cel_authorizer_t *authorizer) {
    cel_question_t question = {.kind = CEL_DECL_AUTHORIZER,
                               .authorizer = arena_dup(arena, authorizer, sizeof *authorizer)};
    return value_of(arena, &question);
}

// Copies the target. Returns false if it is not of this kind, or an argument is no string.
static bool read_target(const cel_value_t *a, size_t len, cel_decl_kind_t kind,
                        cel_question_t *ret) {
    if (a->type != CEL_AUTHORIZER) return false;
    *ret = *(const cel_question_t *)a->parts;
    for (size_t i = 1; i < len; i++)
        if (a[i].type != CEL_STRING) return false;
    return ret->kind == kind;
}

static bool is_blank(const cel_value_t *text) { return !text->text[strspn(text->text, " \t\r\n")]; }

// Defines a method that sets one part of the question.
#define PART(function, from, to, member, is_required)                                              \
    static cel_value_t function(cel_run_t *run, const cel_value_t *a, size_t len) {                \
        cel_question_t question;                                                                   \
        if (!read_target(a, len, from, &question)) return cel_no_overload(run);                    \
        if ((is_required) && is_blank(&a[1])) return cel_error(run, #member " must not be empty"); \
        question.kind = to;                                                                        \
        question.access.member = a[1].text;                                                        \
        return value_of(run->arena, &question);                                                    \
    }
PART(set_path, CEL_DECL_AUTHORIZER, CEL_DECL_PATH_CHECK, path, true)
PART(set_group, CEL_DECL_AUTHORIZER, CEL_DECL_GROUP_CHECK, group, false)
PART(set_resource, CEL_DECL_GROUP_CHECK, CEL_DECL_RESOURCE_CHECK, resource, true)
PART(set_subresource, CEL_DECL_RESOURCE_CHECK, CEL_DECL_RESOURCE_CHECK, subresource, false)
PART(set_namespace, CEL_DECL_RESOURCE_CHECK, CEL_DECL_RESOURCE_CHECK, ns, false)
PART(set_name, CEL_DECL_RESOURCE_CHECK, CEL_DECL_RESOURCE_CHECK, name, false)

// RBAC does not read selectors.
static cel_value_t set_selector(cel_run_t *run, const cel_value_t *a, size_t len) {
    cel_question_t question;
    return read_target(a, len, CEL_DECL_RESOURCE_CHECK, &question) ? *a : cel_no_overload(run);
}

static cel_value_t set_account(cel_run_t *run, const cel_value_t *a, size_t len) {
    cel_question_t question;
    if (!read_target(a, len, CEL_DECL_AUTHORIZER, &question)) return cel_no_overload(run);
    if (is_blank(&a[1]) || strchr(a[1].text, ':'))
        return cel_error(run, "Invalid service account namespace");
    if (is_blank(&a[2]) || strchr(a[2].text, ':'))
        return cel_error(run, "Invalid service account name");
    question.access.account_ns = a[1].text;
    question.access.account = a[2].text;
    return value_of(run->arena, &question);
}

static cel_value_t request_resource(cel_run_t *run, const cel_value_t *a, size_t len) {
    cel_question_t question;
    if (!read_target(a, len, CEL_DECL_AUTHORIZER, &question)) return cel_no_overload(run);
    question.kind = CEL_DECL_RESOURCE_CHECK;
    question.access = question.authorizer->request;
    return value_of(run->arena, &question);
}

static cel_value_t check(cel_run_t *run, const cel_value_t *a, size_t len) {
    cel_question_t question;
    if (!read_target(a, len, CEL_DECL_RESOURCE_CHECK, &question) &&
        !read_target(a, len, CEL_DECL_PATH_CHECK, &question))
        return cel_no_overload(run);
    if (!cel_pay(run, CHECK_STEPS)) return cel_error(run, CEL_COSTLY);
    question.kind = CEL_DECL_DECISION;
    question.access.verb = a[1].text;
    question.reason = "";
    question.is_allowed =
        question.authorizer->allows(question.authorizer->arg, &question.access, &question.reason);
    return value_of(run->arena, &question);
}

#define DECISION(function, result)                                                       \
    static cel_value_t function(cel_run_t *run, const cel_value_t *a, size_t len) {      \
        cel_question_t question;                                                         \
        return read_target(a, len, CEL_DECL_DECISION, &question) ? (result)              \
                                                                 : cel_no_overload(run); \
    }
DECISION(get_allowed, cel_of_bool(question.is_allowed))
DECISION(get_reason, cel_of_text(question.reason))
DECISION(get_errored, cel_of_bool(false)) // the rights are in memory, so a check cannot fail
DECISION(get_error, cel_of_text(""))

const cel_function_t cel_authorizer_functions[] = {
    {"path", set_path, 2, 2, .is_method = true},
    {"group", set_group, 2, 2, .is_method = true},
    {"resource", set_resource, 2, 2, .is_method = true},
    {"subresource", set_subresource, 2, 2, .is_method = true},
    {"namespace", set_namespace, 2, 2, .is_method = true},
    {"name", set_name, 2, 2, .is_method = true},
    {"fieldSelector", set_selector, 2, 2, .is_method = true},
    {"labelSelector", set_selector, 2, 2, .is_method = true},
    {"serviceAccount", set_account, 3, 3, .is_method = true},
    {CEL_REQUEST_RESOURCE, request_resource, 1, 1, .is_global = true},
    {"check", check, 2, 2, .is_method = true},
    {"allowed", get_allowed, 1, 1, .is_method = true},
    {"reason", get_reason, 1, 1, .is_method = true},
    {"errored", get_errored, 1, 1, .is_method = true},
    {"error", get_error, 1, 1, .is_method = true},
    {0},
};
