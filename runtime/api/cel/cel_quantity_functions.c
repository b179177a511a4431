// Amounts as Kubernetes writes them: quantity("1Gi").isGreaterThan(quantity("500Mi")).
#include "runtime/api/cel/cel_parts.h"
#include "runtime/api/values/quantity.h"
#include "runtime/api/values/semver.h"

#define NANO 1000000000ll

static const quantity_t *of(const cel_value_t *v) { return v->parts; }

static cel_value_t make(cel_run_t *run, quantity_t q) {
    return (cel_value_t){.type = CEL_QUANTITY, .parts = arena_dup(run->arena, &q, sizeof q)};
}

static cel_value_t quantity(cel_run_t *run, const cel_value_t *a, size_t len) {
    quantity_t q;
    if (a->type != CEL_STRING) return cel_no_overload(run);
    return quantity_parse(a->text, &q) ? cel_error(run, "quantities must match the regular "
                                                        "expression '^([+-]?[0-9.]+)([eEinumkKMGTP]"
                                                        "*[-+]?[0-9]*)$'")
                                       : make(run, q);
}

static cel_value_t is_quantity(cel_run_t *run, const cel_value_t *a, size_t len) {
    quantity_t q;
    return a->type == CEL_STRING ? cel_of_bool(quantity_parse(a->text, &q) == ERR_OK)
                                 : cel_no_overload(run);
}

static cel_value_t sign(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_QUANTITY) return cel_no_overload(run);
    return cel_int((of(a)->nano > 0) - (of(a)->nano < 0));
}

static bool fits_int(const cel_value_t *a) {
    __int128 whole = of(a)->nano / NANO;
    return of(a)->nano % NANO == 0 && whole <= INT64_MAX && whole >= INT64_MIN;
}
static cel_value_t is_integer(cel_run_t *run, const cel_value_t *a, size_t len) {
    return a->type == CEL_QUANTITY ? cel_of_bool(fits_int(a)) : cel_no_overload(run);
}
static cel_value_t as_integer(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_QUANTITY) return cel_no_overload(run);
    return fits_int(a) ? cel_int((int64_t)(of(a)->nano / NANO))
                       : cel_error(run, "cannot convert value to integer");
}
static cel_value_t as_double(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_QUANTITY) return cel_no_overload(run);
    return (cel_value_t){.type = CEL_DOUBLE, .real = (double)((long double)of(a)->nano / NANO)};
}

// The second operand may be an integer.
static cel_value_t sum(cel_run_t *run, const cel_value_t *a, int factor) {
    bool is_int = a[1].type == CEL_INT;
    if (a[0].type != CEL_QUANTITY || (!is_int && a[1].type != CEL_QUANTITY))
        return cel_no_overload(run);
    __int128 other = is_int ? (__int128)a[1].integer * NANO : of(&a[1])->nano;
    return make(run, (quantity_t){of(a)->nano + factor * other});
}
static cel_value_t add(cel_run_t *run, const cel_value_t *a, size_t len) { return sum(run, a, 1); }
static cel_value_t subtract(cel_run_t *run, const cel_value_t *a, size_t len) {
    return sum(run, a, -1);
}

// Versions have the same methods.
static bool have_order(const cel_value_t *a, int *ret_order) {
    bool is_amount = a->type == CEL_QUANTITY;
    if (a[0].type != a[1].type || (!is_amount && a->type != CEL_SEMVER)) return false;
    *ret_order =
        is_amount ? quantity_cmp(*of(&a[0]), *of(&a[1])) : semver_cmp(a[0].parts, a[1].parts);
    return true;
}

static cel_value_t is_less(cel_run_t *run, const cel_value_t *a, size_t len) {
    int order;
    return have_order(a, &order) ? cel_of_bool(order < 0) : cel_no_overload(run);
}
static cel_value_t is_greater(cel_run_t *run, const cel_value_t *a, size_t len) {
    int order;
    return have_order(a, &order) ? cel_of_bool(order > 0) : cel_no_overload(run);
}
static cel_value_t compare_to(cel_run_t *run, const cel_value_t *a, size_t len) {
    int order;
    return have_order(a, &order) ? cel_int(order) : cel_no_overload(run);
}

const cel_function_t cel_quantity_functions[] = {
    {"quantity", quantity, 1, 1, .is_global = true},
    {"isQuantity", is_quantity, 1, 1, .is_global = true},
    {"sign", sign, 1, 1, .is_method = true, .is_global = true},
    {"isInteger", is_integer, 1, 1, .is_method = true},
    {"asInteger", as_integer, 1, 1, .is_method = true},
    {"asApproximateFloat", as_double, 1, 1, .is_method = true},
    {"add", add, 2, 2, .is_method = true},
    {"sub", subtract, 2, 2, .is_method = true},
    {"isLessThan", is_less, 2, 2, .is_method = true},
    {"isGreaterThan", is_greater, 2, 2, .is_method = true},
    {"compareTo", compare_to, 2, 2, .is_method = true},
    {0},
};
