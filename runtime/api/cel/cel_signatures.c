// cel_signatures - has the declared types, and a row with the overloads and the cost of each
// function.
#include "runtime/api/cel/cel_signatures.h"
#include "runtime/base/budget.h"

// ---- types --------------------------------------------------------------------------------------
static const struct {
    cel_decl_t decl;
    const char *name;
} simple_decls[] = {
    {{CEL_DECL_BOOL}, "bool"},
    {{CEL_DECL_STRING}, "string"},
    {{CEL_DECL_INT}, "int"},
    {{CEL_DECL_DYN}, "dyn"},
    {{CEL_DECL_OPEN}, "dyn"},
    {{CEL_DECL_NULL}, "null"},
    {{CEL_DECL_UINT}, "uint"},
    {{CEL_DECL_DOUBLE}, "double"},
    {{CEL_DECL_BYTES}, "bytes"},
    {{CEL_DECL_TIMESTAMP}, "timestamp"},
    {{CEL_DECL_DURATION}, "duration"},
    {{CEL_DECL_TYPE}, "type"},
    {{CEL_DECL_OBJECT}, "object"},
    {{CEL_DECL_QUANTITY}, "kubernetes.Quantity"},
    {{CEL_DECL_IP}, "net.IP"},
    {{CEL_DECL_CIDR}, "net.CIDR"},
    {{CEL_DECL_URL}, "kubernetes.URL"},
    {{CEL_DECL_SEMVER}, "kubernetes.Semver"},
    {{CEL_DECL_FORMAT}, "kubernetes.NamedFormat"},
    {{CEL_DECL_AUTHORIZER}, "kubernetes.authorization.Authorizer"},
    {{CEL_DECL_PATH_CHECK}, "kubernetes.authorization.PathCheck"},
    {{CEL_DECL_GROUP_CHECK}, "kubernetes.authorization.GroupCheck"},
    {{CEL_DECL_RESOURCE_CHECK}, "kubernetes.authorization.ResourceCheck"},
    {{CEL_DECL_DECISION}, "kubernetes.authorization.Decision"},
};

static size_t simple_index(cel_decl_kind_t kind) {
    size_t i = 0;
    while (i + 1 < LENGTH_OF(simple_decls) && simple_decls[i].decl.kind != kind) i++;
    assert(simple_decls[i].decl.kind == kind);
    return i;
}

const cel_decl_t *cel_decl(cel_decl_kind_t kind) { return &simple_decls[simple_index(kind)].decl; }

const cel_decl_t *cel_decl_new(arena_t *arena, cel_decl_kind_t kind, const cel_decl_t *key,
                               const cel_decl_t *item) {
    cel_decl_t *decl = ARENA_NEW(arena, cel_decl_t);
    *decl = (cel_decl_t){.kind = kind, .key = key, .item = item};
    return decl;
}

// Variables can make a type of any depth. Below this one, types are not compared or printed.
enum { DECL_DEPTH_MAX = 6 };

static const char *decl_text(arena_t *arena, const cel_decl_t *decl, int depth) {
    if (!decl->item) return simple_decls[simple_index(decl->kind)].name;
    if (depth == DECL_DEPTH_MAX) return "dyn";
    const char *item = decl_text(arena, decl->item, depth + 1);
    if (decl->key)
        return arena_printf(arena, "map(%s, %s)", decl_text(arena, decl->key, depth + 1), item);
    return arena_printf(arena, "%s(%s)", decl->kind == CEL_DECL_LIST ? "list" : "optional_type",
                        item);
}

const char *cel_decl_text(arena_t *arena, const cel_decl_t *decl) {
    return decl_text(arena, decl, 0);
}

static int field_order(const void *a, const void *b) {
    return strcmp(((const cel_field_t *)a)->name, ((const cel_field_t *)b)->name);
}

void cel_fields_sort(cel_field_t *fields, size_t len) {
    budget_sort(fields, len, sizeof *fields, field_order);
}

const cel_decl_t *cel_decl_field(const cel_decl_t *object, const char *name) {
    if (!object->fields_len) return NULL;
    const cel_field_t wanted = {.name = name};
    const cel_field_t *found =
        bsearch(&wanted, object->fields, object->fields_len, sizeof wanted, field_order);
    return found ? found->decl : NULL;
}

bool cel_decl_can_be(const cel_decl_t *decl, cel_decl_kind_t kind) {
    return decl->kind == kind || decl->kind == CEL_DECL_DYN || decl->kind == CEL_DECL_OPEN;
}

static bool is_nullable(const cel_decl_t *decl) { return !strchr("biudsyLMT", (int)decl->kind); }

static const cel_decl_t *join(arena_t *arena, const cel_decl_t *a, const cel_decl_t *b, int depth) {
    if (a == b || b->kind == CEL_DECL_OPEN || a->kind == CEL_DECL_DYN) return a;
    if (a->kind == CEL_DECL_OPEN || b->kind == CEL_DECL_DYN) return b;
    if (a->kind == CEL_DECL_NULL) return is_nullable(b) ? b : NULL;
    if (b->kind == CEL_DECL_NULL) return is_nullable(a) ? a : NULL;
    if (a->kind != b->kind) return NULL;
    if (a->kind == CEL_DECL_OBJECT || depth == DECL_DEPTH_MAX) return cel_decl(CEL_DECL_DYN);
    if (!a->item) return a;
    const cel_decl_t *item = join(arena, a->item, b->item, depth + 1);
    const cel_decl_t *key = a->key ? join(arena, a->key, b->key, depth + 1) : NULL;
    if (!item || (a->key && !key)) return NULL;
    return item == a->item && key == a->key ? a : cel_decl_new(arena, a->kind, key, item);
}

const cel_decl_t *cel_decl_join(arena_t *arena, const cel_decl_t *a, const cel_decl_t *b) {
    return join(arena, a, b, 0);
}

// ---- costs --------------------------------------------------------------------------------------
uint64_t cel_cost_add(uint64_t a, uint64_t b) { return a > UINT64_MAX - b ? UINT64_MAX : a + b; }

uint64_t cel_cost_times(uint64_t a, uint64_t b) {
    return a && b > UINT64_MAX / a ? UINT64_MAX : a * b;
}

static uint64_t part_of(uint64_t size, uint64_t divisor) {
    return size / divisor + (size % divisor != 0);
}

// Reading ten bytes of a string costs 1.
static uint64_t reading(uint64_t size) { return part_of(size, 10); }

static uint64_t larger(uint64_t a, uint64_t b) { return a > b ? a : b; }

static bool is_text(const cel_estimate_t *e) {
    return cel_decl_can_be(e->decl, CEL_DECL_STRING) || e->decl->kind == CEL_DECL_BYTES;
}

static uint64_t item_size(const cel_estimate_t *list) {
    return list->at_path && list->at_path->item ? list->at_path->item->size_max : CEL_UNBOUNDED;
}

// Sets ret->cost, which is 1 before, and the size of the result where it is known.
typedef void cost_fn(const cel_estimate_t *a, size_t len, cel_estimate_t *ret);

static void cost_equal(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    if (strchr("qICUVFZPGRE", (int)a->decl->kind)) return;
    ret->cost = reading(a[0].size_max < a[1].size_max ? a[0].size_max : a[1].size_max);
}

static void cost_order(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    if (is_text(&a[0]) && is_text(&a[1])) cost_equal(a, len, ret);
}

static void cost_in(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    if (a[1].decl->kind != CEL_DECL_MAP) ret->cost = a[1].size_max;
}

static void cost_plus(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    bool are_texts = is_text(&a[0]) && is_text(&a[1]);
    if (!are_texts && ret->decl->kind != CEL_DECL_LIST) return;
    ret->size_max = cel_cost_add(a[0].size_max, a[1].size_max);
    if (are_texts) ret->cost = reading(ret->size_max);
    ret->has_entry_sizes = a[0].has_entry_sizes && a[1].has_entry_sizes;
    ret->item_size_max = larger(a[0].item_size_max, a[1].item_size_max);
}

static void cost_read(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    if (is_text(a)) ret->cost = reading(a->size_max);
}

static void cost_read_last(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    cost_read(&a[len - 1], 1, ret);
}

static void cost_copy(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    ret->cost = reading(a->size_max);
    ret->size_max = a->size_max;
}

static void cost_same_size(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    ret->size_max = a->size_max;
    ret->has_entry_sizes = a->has_entry_sizes;
    ret->key_size_max = a->key_size_max;
    ret->item_size_max = a->item_size_max;
}

static void cost_string(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    enum { SCALAR_TEXT_BYTES = 48 };
    if (cel_decl_can_be(a->decl, CEL_DECL_BYTES))
        cost_copy(a, len, ret);
    else // Kubernetes has no bound, and so refuses a message such as 'is ' + string(self.count)
        ret->size_max = a->decl->kind == CEL_DECL_STRING ? a->size_max : SCALAR_TEXT_BYTES;
}

static void cost_bytes(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    if (a->decl->kind == CEL_DECL_BYTES) return;
    ret->cost = reading(a->size_max);
    ret->size_max = cel_cost_times(a->size_max, 4);
}

static void cost_contains(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    ret->cost = cel_cost_times(reading(a[0].size_max), reading(a[1].size_max));
}

static void cost_pattern(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    ret->cost = cel_cost_times(reading(cel_cost_add(a[0].size_max, 1)), part_of(a[1].size_max, 4));
    if (ret->decl->kind != CEL_DECL_BOOL) ret->size_max = a->size_max;
}

static void cost_scan(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    const cel_decl_t *item = a->decl->item;
    bool has_texts = item && (item->kind == CEL_DECL_STRING || item->kind == CEL_DECL_BYTES);
    ret->cost = item ? cel_cost_times(a->size_max, 1 + (has_texts ? reading(item_size(a)) : 0))
                     : reading(a->size_max);
}

static void cost_replace(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    uint64_t size = a->size_max, old_min = a[1].size_min, new_max = a[2].size_max;
    ret->cost = part_of(size, 5);
    if (!old_min)
        ret->size_max = cel_cost_add(cel_cost_times(cel_cost_add(size, 1), new_max), size);
    else
        ret->size_max = new_max <= old_min ? size : cel_cost_times(part_of(size, old_min), new_max);
}

static void cost_split(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    bool has_limit = len > 2 && a[2].expr->kind == EXPR_LITERAL;
    ret->cost = part_of(a->size_max, 5);
    ret->size_max = has_limit ? a[2].expr->value.natural : a->size_max;
}

static void cost_join(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    uint64_t size = a->decl->item ? cel_cost_times(a->size_max, item_size(a)) : 0;
    if (len > 1 && a->size_max)
        size = cel_cost_add(size, cel_cost_times(a[1].size_max, a->size_max - 1));
    ret->cost = reading(size);
    ret->size_max = size;
}

static void cost_sets(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    ret->cost = cel_cost_add(cel_cost_times(a[0].size_max, a[1].size_max), 1);
}

static void cost_both_sets(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    ret->cost = cel_cost_add(cel_cost_times(cel_cost_times(a[0].size_max, a[1].size_max), 2), 1);
}

static void cost_validate(const cel_estimate_t *a, size_t len, cel_estimate_t *ret) {
    enum { PATTERN_COST = 32 };
    ret->cost = cel_cost_times(reading(a[1].size_max), PATTERN_COST);
}

// ---- functions ----------------------------------------------------------------------------------
// An overload is the types of the arguments, ">" and the type of the result. The target of a method
// is the first argument. The letters are those of cel_decl_kind_t; A and B stand for any one type.
// So "LAi>A" takes a list and an int, and returns an item of that list.
#define ORDERED    "ii>b ss>b uu>b dd>b bb>b yy>b tt>b DD>b iu>b id>b ui>b ud>b di>b du>b"
#define EXTREME    "Li>i Lu>u Ld>d Lb>b LD>D Lt>t Ls>s Ly>y"
#define COMPARABLE "qq>b VV>b"
static const struct {
    const char *names; // each between spaces
    const char *overloads;
    cost_fn *cost; // NULL: 1
} signatures[] = {
    {" _==_ _!=_ ", "AA>b", cost_equal},
    {" !_ ", "b>b"},
    {" _<_ _<=_ _>_ _>=_ ", ORDERED, cost_order},
    {" size ", "s>i y>i LA>i MAB>i"},
    {" @in ", "ALA>b AMAB>b", cost_in},
    {" _+_ ", "ii>i uu>u dd>d ss>s yy>y LALA>LA tD>t Dt>t DD>D", cost_plus},
    {" _-_ ", "ii>i uu>u dd>d tt>D tD>t DD>D"},
    {" _*_ _/_ ", "ii>i uu>u dd>d"},
    {" _%_ ", "ii>i uu>u"},
    {" -_ ", "i>i d>d D>D"},
    {" matches ", "ss>b", cost_pattern},
    {" startsWith endsWith ", "ss>b", cost_read_last},
    {" contains ", "ss>b", cost_contains},
    {" int ", "i>i u>i d>i s>i t>i D>i"},
    {" uint ", "i>u u>u d>u s>u"},
    {" double ", "i>d u>d d>d s>d"},
    {" bool ", "b>b s>b"},
    {" string ", "s>s b>s i>s u>s d>s y>s t>s D>s I>s C>s", cost_string},
    {" bytes ", "s>y y>y", cost_bytes},
    {" dyn ", "A>*", cost_same_size},
    {" type ", "A>T"},
    {" optional.of optional.ofNonZeroValue ", "A>OA"},
    {" optional.none ", ">OA"},
    {" optional.unwrap unwrapOpt ", "LOA>LA"},
    {" hasValue ", "OA>b"},
    {" value ", "OA>A"},
    {" orValue ", "OAA>A"},
    {" or ", "OAOA>OA"},
    {" find ", "ss>s", cost_pattern},
    {" findAll ", "ss>Ls ssi>Ls", cost_pattern},
    {" charAt ", "si>s"},
    {" substring ", "si>s sii>s", cost_copy},
    {" lowerAscii upperAscii trim strings.quote jsonpatch.escapeKey ", "s>s", cost_copy},
    {" split ", "ss>Ls ssi>Ls", cost_split},
    {" replace ", "sss>s sssi>s", cost_replace},
    {" join ", "Ls>s Lss>s", cost_join},
    {" format ", "sL*>s", cost_read},
    {" indexOf lastIndexOf ", "ss>i ssi>i LAA>i", cost_scan},
    {" isSorted ", "LA>b", cost_scan},
    {" min max ", EXTREME, cost_scan},
    {" sum ", "Li>i Lu>u Ld>d LD>D", cost_scan},
    {" sets.contains sets.intersects ", "LALA>b", cost_sets},
    {" sets.equivalent ", "LALA>b", cost_both_sets},
    {" reverse ", "s>s LA>LA", cost_same_size},
    {" sort distinct slice ", "LA>LA LAii>LA", cost_same_size},
    {" flatten ", "L*>L* L*i>L*", cost_same_size},
    {" lists.range ", "i>Li", cost_same_size},
    {" first last ", "LA>OA"},
    {" timestamp ", "s>t t>t i>t"},
    {" duration ", "s>D D>D i>D"},
    {" getFullYear getMonth getDate getDayOfMonth getDayOfYear getDayOfWeek ", "t>i ts>i"},
    {" getHours getMinutes getSeconds getMilliseconds ", "t>i ts>i D>i"},
    {" ip ", "s>I C>I", cost_read},
    {" cidr ", "s>C", cost_read},
    {" isIP isCIDR ip.isCanonical isQuantity isSemver ", "s>b sb>b", cost_read},
    {" family ", "I>i"},
    {" isUnspecified isLoopback isLinkLocalUnicast isLinkLocalMulticast isGlobalUnicast ", "I>b"},
    {" containsIP ", "CI>b Cs>b", cost_read_last},
    {" containsCIDR ", "CC>b Cs>b", cost_read_last},
    {" prefixLength ", "C>i"},
    {" masked ", "C>C"},
    {" url ", "s>U", cost_copy},
    {" isURL ", "s>b"},
    {" getScheme getHost getHostname getPort getEscapedPath ", "U>s"},
    {" getQuery ", "U>MsLs"},
    {" quantity ", "s>q", cost_read},
    {" sign asInteger ", "q>i"},
    {" isInteger ", "q>b"},
    {" asApproximateFloat ", "q>d"},
    {" add sub ", "qq>q qi>q"},
    {" isLessThan isGreaterThan ", COMPARABLE},
    {" compareTo ", "qq>i VV>i"},
    {" semver ", "s>V sb>V", cost_read},
    {" major minor patch ", "V>i"},
    {" format.named ", "s>OF"},
    {" validate ", "Fs>OLs", cost_validate},
    {" " CEL_REQUEST_RESOURCE " ", "Z>R"},
    {" path ", "Zs>P"},
    {" group ", "Zs>G"},
    {" serviceAccount ", "Zss>Z"},
    {" resource ", "Gs>R"},
    {" subresource namespace name fieldSelector labelSelector ", "Rs>R"},
    {" check ", "Ps>E Rs>E"},
    {" allowed errored ", "E>b"},
    {" reason error ", "E>s"},
    {"", ">F"}, // the last row is for all others: format.uuid() and so on
};

// One attempt to fit arguments to an overload.
typedef struct {
    arena_t *arena;
    const char *at;
    const cel_decl_t *bound[2]; // A and B
} overload_match_t;

// Reads one type of the overload, and returns whether `given` fits it.
static bool fits(overload_match_t *m, const cel_decl_t *given) {
    char letter = *m->at++;
    if (letter == 'A' || letter == 'B') {
        const cel_decl_t **bound = &m->bound[letter - 'A'];
        *bound = cel_decl_join(m->arena, *bound, given);
        return *bound != NULL;
    }
    if (letter == CEL_DECL_DYN) return true;
    if (!cel_decl_can_be(given, (cel_decl_kind_t)letter)) return false;
    if (letter == CEL_DECL_MAP && !fits(m, given->key ? given->key : given)) return false;
    return !strchr("LMO", letter) || fits(m, given->item ? given->item : given);
}

static const cel_decl_t *read_result(overload_match_t *m) {
    char letter = *m->at++;
    if (letter == 'A' || letter == 'B') return m->bound[letter - 'A'];
    if (!strchr("LMO", letter)) return cel_decl((cel_decl_kind_t)letter);
    const cel_decl_t *key = letter == CEL_DECL_MAP ? read_result(m) : NULL;
    return cel_decl_new(m->arena, (cel_decl_kind_t)letter, key, read_result(m));
}

static const cel_decl_t *result_of(arena_t *arena, const char *overload, const cel_estimate_t *args,
                                   size_t len) {
    const cel_decl_t *open = cel_decl(CEL_DECL_OPEN);
    overload_match_t m = {arena, overload, {open, open}};
    for (size_t i = 0; i < len; i++)
        if (*m.at == '>' || !fits(&m, args[i].decl)) return NULL;
    return *m.at++ == '>' ? read_result(&m) : NULL;
}

static size_t signature_index(const char *name) {
    char word[64];
    (void)snprintf(word, sizeof word, " %s ", name);
    size_t i = 0;
    while (i + 1 < LENGTH_OF(signatures) && !strstr(signatures[i].names, word)) i++;
    return i;
}

void cel_estimate_call(arena_t *arena, const char *name, const cel_estimate_t *args, size_t len,
                       cel_estimate_t *ret) {
    size_t row = signature_index(name);
    *ret = (cel_estimate_t){.cost = 1, .size_max = CEL_UNBOUNDED};
    for (const char *at = signatures[row].overloads; *at; at += *at == ' ') {
        const cel_decl_t *result = result_of(arena, at, args, len);
        if (result) ret->decl = !ret->decl || ret->decl == result ? result : cel_decl(CEL_DECL_DYN);
        at += strcspn(at, " ");
    }
    if (ret->decl && signatures[row].cost) signatures[row].cost(args, len, ret);
}
