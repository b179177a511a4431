// Expressions and their values, as cel-go and Kubernetes' libraries have them.
#include "runtime/api/cel/cel.h"
#include "runtime/api/cel/cel_check.h"
#include "runtime/api/cel/cel_parts.h"
#include "runtime/api/codec/codec.h"
#include "support/leaks.h"

static const char object_text[] =
    "{\"metadata\":{\"name\":\"web\",\"labels\":{\"app\":\"a\",\"a-b\":\"c\"}},\"spec\":{"
    "\"replicas\":3,"
    "\"ratio\":0.5,\"ports\":[{\"name\":\"http\",\"port\":80},{\"name\":\"https\",\"port\":443}],"
    "\"empty\":null}}";

// Lists and maps keep their order, and their items get no quotes.
static void print(cel_run_t *run, text_t *out, cel_value_t v) {
    if (v.type != CEL_LIST && v.type != CEL_MAP) {
        const cel_t *cel;
        why_t why;
        cr_assert_eq(cel_compile(run->arena, "'%s'.format([v])", (const char *[]){"v", NULL}, &cel,
                                 &why),
                     ERR_OK);
        cr_assert_eq(cel_eval(run->arena, cel, &v, &v, &why), ERR_OK, "%s", why.text);
        return text_add(out, v.text);
    }
    const cel_items_t *items = cel_items(run, &v);
    text_add(out, v.type == CEL_LIST ? "[" : "{");
    for (size_t i = 0; i < items->len; i++) {
        text_add(out, i ? ", " : "");
        if (v.type == CEL_MAP) print(run, out, items->keys[i]);
        text_add(out, v.type == CEL_MAP ? ": " : "");
        print(run, out, items->at[i]);
    }
    text_add(out, v.type == CEL_LIST ? "]" : "}");
}

// The printed value, or "error: …".
static const char *value(arena_t *arena, const char *text) {
    const cel_t *cel;
    node_t *tree;
    cel_value_t result;
    why_t why;
    err_t err =
        node_parse_json(arena, object_text, strlen(object_text), CODEC_NODES_MAX, &tree, &why);
    cr_assert_eq(err, ERR_OK);
    if (cel_compile(arena, text, (const char *[]){"object", "x", NULL}, &cel, &why))
        return arena_printf(arena, "error: %s", why.text);
    cel_value_t values[] = {cel_of_node(arena, tree), cel_int(7)};
    if (cel_eval(arena, cel, values, &result, &why))
        return arena_printf(arena, "error: %s", why.text);
    text_t out = {.arena = arena};
    print(&(cel_run_t){.arena = arena, .cost = INT64_MAX}, &out, result);
    return text_str(&out);
}

static void check(const char *const (*cases)[2]) {
    for (; (*cases)[0]; cases++) {
        arena_t arena = {0};
        cr_expect_str_eq(value(&arena, (*cases)[0]), (*cases)[1], "%s", (*cases)[0]);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}
#define CASES(...) check((const char *const[][2]){__VA_ARGS__, {NULL}})

Test(cel, operators)
{
    CASES({"1 + 2 * 3", "7"}, {"(1 + 2) * 3", "9"}, {"7 / 2", "3"}, {"-7 % 4", "-3"},
          {"7.0 / 2.0", "3.5"}, {"2u + 3u", "5"}, {"'a' + 'b'", "ab"},
          {"[1] + [2, 3]", "[1, 2, 3]"}, {"1 == 1.0", "true"}, {"1u < 2", "true"},
          {"'a' < 'b' && !false", "true"}, {"true ? 'yes' : 'no'", "yes"}, {"2 in [1, 2]", "true"},
          {"'a' in {'a': 1}", "true"}, {"-9223372036854775808", "-9223372036854775808"},
          {"0x1F", "31"}, {"1e3", "1000"}, {"[1, 2] == [1, 2]", "true"},
          {"{'a': 1} == {'a': 2}", "false"}, {"x - 1", "6"}, {"1 - 1 - 1", "-1"},
          {"r'a\\d' + \"\\x41\\u00e9\\n\"", "a\\dA\u00e9\n"});
}

Test(cel, what_has_no_value_is_an_error_unless_another_part_decides)
{
    CASES({"1 / 0", "error: division by zero"},
          {"9223372036854775807 + 1", "error: return error for overflow"},
          {"1 + 'a'", "error: no such overload"}, {"object.nothing", "error: no such key: nothing"},
          {"[1][1]", "error: index out of bounds: 1"},
          {"[1][-1]", "error: index out of bounds: -1"}, {"1 / 0 == 1 || true", "true"},
          {"false && 1 / 0 == 1", "false"}, {"1 / 0 == 1 && false", "false"},
          {"1 / 0 == 1 || false", "error: division by zero"},
          {"[0, 1].exists(i, 1 / i == 1)", "true"}, {"[0, 2].all(i, 1 / i == 1)", "false"});
}

Test(cel, what_cannot_be_compiled_says_where)
{
    CASES(
        {"1 +",
         "error: ERROR: <input>:1:4: Syntax error: mismatched input '<EOF>' expecting {'[', '{', "
         "'(', "
         "'.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, "
         "IDENTIFIER}\n | 1 +\n | ...^"},
        {"y == 1", "error: ERROR: <input>:1:1: undeclared reference to 'y' (in container '')\n | y "
                   "== 1\n | ^"},
        {"true &&\n x.nope()", "error: ERROR: <input>:2:4: undeclared reference to 'nope' (in "
                               "container '')\n |  x.nope()\n | ...^"},
        {"'a", "error: ERROR: <input>:1:1: Syntax error: token recognition error\n | 'a\n | ^"},
        {"has(x)", "error: ERROR: <input>:1:1: invalid argument to has() macro\n | has(x)\n | ^"});
}

Test(cel, objects)
{
    CASES({"object.spec.replicas", "3"}, {"object.spec.ratio < 1", "true"},
          {"object.metadata.labels['a-b']", "c"}, {"object.metadata.labels.`a-b`", "c"},
          {"has(object.spec.replicas) && !has(object.spec.nothing)", "true"},
          {"object.spec.ports.size()", "2"}, {"object.spec.ports[1].port", "443"},
          {"object.spec.ports.map(p, p.port)", "[80, 443]"},
          {"object.spec.ports.filter(p, p.port > 100).map(p, p.name)", "[https]"},
          {"object.spec.ports.map(p, p.port > 100, p.name)", "[https]"},
          {"object.spec.ports.exists_one(p, p.name == 'http')", "true"},
          {"object.metadata.labels.all(k, k.startsWith('a'))", "true"},
          {"object.spec.replicas / 2.0", "1.5"}, {"object.spec.empty == null", "true"},
          {"type(object.spec) == map", "true"}, {"type(object.spec.replicas) == string", "false"});
}

Test(cel, optional_values)
{
    CASES({"object.?spec.?nothing.orValue(1)", "1"}, {"object.?spec.?replicas.orValue(1)", "3"},
          {"object.?nothing.?more.hasValue()", "false"}, {"[?object.?nothing, 2]", "[2]"},
          {"{?'a': object.?nothing, 'b': 2}", "{b: 2}"}, {"object.?spec.replicas.value()", "3"},
          {"optional.of(2).optMap(v, v * 2).value()", "4"},
          {"optional.none().value()", "error: optional.none() dereference"},
          {"cel.bind(a, 2, a * a)", "4"});
}

// The values are those of Kubernetes 1.36.
Test(cel, a_default_is_evaluated_only_for_an_empty_optional)
{
    CASES({"object.spec.replicas.orValue(1)", "3"},
          {"object.spec.replicas.or(optional.of(1))", "3"},
          {"object.?spec.replicas.orValue(object.nothing)", "3"},
          {"object.?spec.replicas.or(object.nothing).value()", "3"},
          {"object.?nothing.or(optional.of(2)).value()", "2"},
          {"object.?nothing.orValue(object.other)", "error: no such key: other"});
}

Test(cel, what_is_no_map_has_no_field)
{
    CASES({"has(object.spec.empty.a)", "false"}, {"has(object.metadata.name.a)", "false"},
          {"has(object.spec.ports.a)", "error: no such overload"});
}

Test(cel, a_type_error_ends_the_check_of_a_call)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const cel_t *cel;
    const cel_decl_t *decl = cel_decl(CEL_DECL_DYN);
    cel_checked_t checked;
    why_t why;
    cr_assert_eq(cel_compile(&arena, "(1 + 'a').split(',', 2)", (const char *[]){"x", NULL}, &cel,
                             &why),
                 ERR_OK);
    cr_expect_eq(cel_check(&arena, cel, &decl, &(size_t){0}, &checked, &why), ERR_INVALID);
}

Test(cel, rare_forms_of_calls)
{
    CASES({"[7, 8][1.0]", "8"}, {"[7, 8][0.5]", "error: no such overload"},
          {"'abab'.lastIndexOf('ab', 1)", "0"}, {"'abab'.lastIndexOf('a', 4)", "-1"},
          {"'abab'.indexOf('a', -1)", "error: index out of range: -1"},
          {"format.uuid().validate('123e4567e89b-12d3a456426614174000').hasValue()", "false"},
          {"sign(quantity('-1'))", "-1"}, {"int(duration('1us'))", "1000"},
          {"timestamp(0).getHours('02:00')", "2"},
          {"ip('255.255.255.255').isGlobalUnicast()", "false"},
          {"[1, 2].transformMapEntry(i, v, v == 1 ? {} : {'a': v, 'b': i})", "{a: 2, b: 1}"},
          {"[1, 2].transformMapEntry(i, v, {'a': v})", "error: insert failed: key already exists"});
}

Test(cel, urls_are_read_as_in_go)
{
    CASES({"url('HTTPS://h/a b/{c}').getScheme()", "https"},
          {"url('https://h/a b/{c}').getEscapedPath()", "/a%20b/%7Bc%7D"},
          {"url('http://[::1]:80/#f').getHostname()", "::1"}, {"url('//h:1/p').getPort()", "1"},
          {"url('http://h?a=%zz&b=1;c&&d=e+f').getQuery()", "{d: [e f]}"},
          {"['mailto:a@b', '/p', 'file:///a'].all(u, isURL(u))", "true"},
          {"['http://h:x/', 'http://h/%zz', 'http://a b/', 'git@h:a', ''].exists(u, isURL(u))",
           "false"});
}

Test(cel, strings)
{
    CASES({"'hello'.contains('ell') && 'hello'.endsWith('lo')", "true"},
          {"'h\u00e9llo'.size()", "5"}, {"'h\u00e9llo'.substring(1, 3)", "\u00e9l"},
          {"'a1b22'.findAll('[0-9]+')", "[1, 22]"}, {"'a1b22'.find('[0-9]+')", "1"},
          {"'ab-1'.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')", "true"},
          {"'a.b'.matches('^\\\\w+[\\\\.\\\\-]\\\\w+$')", "true"},
          {"'abc'.matches('^\\\\d+$')", "false"}, {"'a,b,c'.split(',')", "[a, b, c]"},
          {"'a,b,c'.split(',', 2)", "[a, b,c]"}, {"['a', 'b'].join('-')", "a-b"},
          {"'hello hello'.replace('he', 'we', 1)", "wello hello"},
          {"' a '.trim() + 'B'.lowerAscii() + 'c'.upperAscii()", "abC"},
          {"'abcab'.indexOf('ab', 1)", "3"}, {"'abcab'.lastIndexOf('ab')", "3"},
          {"'%d of %s: %.2f'.format([3, [1, 'a'], 0.5])", "3 of [1, \"a\"]: 0.50"},
          {"'%b %x %X %x'.format([5, 'hi', b'\\xab', -26])", "101 6869 AB -1a"},
          {"'%s'.format([{'b': [1.5], 'a': []}])", "{\"a\":[], \"b\":[1.500000]}"},
          {"'abc'.charAt(1) + 'abc'.reverse()", "bcba"}, {"strings.quote('a\"')", "\"a\\\"\""});
}

Test(cel, lists_and_sets)
{
    CASES({"[1, 3, 2].isSorted()", "false"}, {"[1, 3, 2].max() + [1, 3].min() + [1, 2].sum()", "7"},
          {"[1, 2, 1].lastIndexOf(1)", "2"}, {"sets.contains([1, 2], [2])", "true"},
          {"sets.intersects([1], [2])", "false"}, {"sets.equivalent([1, 1, 2], [2, 1])", "true"});
}

Test(cel, times_amounts_addresses)
{
    CASES({"timestamp('2024-02-29T23:30:00Z').getDate('Europe/Berlin')", "1"},
          {"timestamp('2024-02-29T23:30:00Z').getHours('-01:30')", "22"},
          {"timestamp('2024-01-01T00:00:00Z') + duration('90m')", "2024-01-01T01:30:00Z"},
          {"timestamp('2024-01-01T00:00:00Z') - timestamp('2023-12-31T23:59:58.5Z')", "1.5s"},
          {"'2024-01-01T00:00:00Z' < timestamp('2024-01-01T00:00:01Z')", "true"},
          {"duration('1h30m').getMinutes()", "90"},
          {"quantity('1Gi').isGreaterThan(quantity('1G'))", "true"},
          {"quantity('1k').add(24).asInteger()", "1024"}, {"isQuantity('1x')", "false"},
          {"semver('1.10.0').isGreaterThan(semver('1.9.0'))", "true"},
          {"semver('1.2.3').compareTo(semver('1.2.3-rc.1'))", "1"},
          {"semver('1.2.3') == semver('1.2.3+x')", "true"}, {"semver('1.2.3').minor()", "2"},
          {"semver('v1.02', true).patch()", "0"}, {"isSemver('v1.2')", "false"},
          {"cidr('10.0.0.0/8').containsIP('10.1.2.3')", "true"},
          {"cidr('10.0.0.0/8').containsCIDR('10.0.0.0/4')", "false"},
          {"cidr('192.168.1.7/24').masked()", "192.168.1.0/24"}, {"ip('::1').isLoopback()", "true"},
          {"isIP('1.2.3')", "false"},
          {"url('https://u@h.example:8080/p/q?a=1&a=2').getHost()", "h.example:8080"},
          {"url('https://h:8080/p?a=1&a=%32&b').getQuery()", "{a: [1, 2], b: []}"},
          {"isURL('a b')", "false"});
}

Test(cel, an_expression_that_takes_too_long_ends)
{
    arena_t arena = {0};
    const char *all = "[1,2,3,4,5,6,7,8,9,10]";
    text_t text = {.arena = &arena};
    for (int i = 0; i < 8; i++) text_addf(&text, "%s.all(v%d, ", all, i);
    text_add(&text, "true");
    for (int i = 0; i < 8; i++) text_addc(&text, ')');
    cr_expect_str_eq(value(&arena, text_str(&text)),
                     "error: operation cancelled: actual cost limit exceeded");
    text_reset(&text);
    for (int i = 0; i < 1000; i++) text_addc(&text, '(');
    cr_expect(strstr(value(&arena, text_str(&text)), "recursion limit exceeded") != NULL);
    arena_done(&arena);
}

Test(cel, named_formats_say_what_is_wrong)
{
    CASES({"format.dns1123Label().validate('my-name').hasValue()", "false"},
          {"format.dns1123Label().validate('a.b').value()", "[must not contain dots]"},
          {"format.dns1123LabelPrefix().validate('my-').hasValue()", "false"},
          {"format.dns1123Label().validate('my-').hasValue()", "true"},
          {"format.dns1035Label().validate('1a').hasValue()", "true"},
          {"format.named('uuid').value().validate('x').value()",
           "[does not match the UUID format]"},
          {"format.named('none').hasValue()", "false"},
          {"format.uuid().validate('123e4567-e89b-12d3-a456-426614174000').hasValue()", "false"},
          {"format.date().validate('2021-02-30').value()", "[invalid date]"},
          {"format.datetime().validate('2021-01-01T00:00:00Z').hasValue()", "false"},
          {"format.byte().validate('aGVsbG8=').hasValue()", "false"},
          {"format.byte().validate('!').value()", "[invalid base64]"},
          {"format.uri().validate('http://example.com').hasValue()", "false"},
          {"format.labelValue().validate('').hasValue()", "false"},
          {"format.qualifiedName().validate('a b').hasValue()", "true"},
          {"format.dns1123Label().validate(1)", "error: no such overload"});
}

Test(cel, macros_may_have_an_index_or_a_key_beside_the_value)
{
    CASES({"[0, 1, 2].all(i, v, i == v)", "true"}, {"[1, 1].exists(i, v, i == v)", "true"},
          {"{'a': 1, 'b': 2}.existsOne(k, v, k == 'b' && v == 2)", "true"},
          {"[10, 20, 30].transformList(i, v, i + v)", "[10, 21, 32]"},
          {"[10, 20, 30].transformList(i, v, i > 0, v)", "[20, 30]"},
          {"[10, 20, 30].transformMap(i, v, i > 0, v * 2)", "{1: 40, 2: 60}"},
          {"{'a': 1}.transformMap(k, v, v + x)", "{a: 8}"},
          {"['x', 'y'].transformMapEntry(i, v, {v: i}) == {'x': 0, 'y': 1}", "true"},
          {"['x', 'x'].transformMapEntry(i, v, {v: i})",
           "error: insert failed: key already exists"},
          {"[[1], [2]].all(i, v, v.all(w, w == i + 1))", "true"});
}

Test(cel, lists_in_another_order_or_in_parts)
{
    CASES({"[3, 1, 2].sort()", "[1, 2, 3]"}, {"['b', 'a'].sort()", "[a, b]"},
          {"[1, 'a'].sort()", "error: list elements must have the same type"},
          {"[{'n': 2}, {'n': 1}].sortBy(e, e.n).map(e, e.n)", "[1, 2]"},
          {"[1, 2, 3].reverse()", "[3, 2, 1]"}, {"'ab'.reverse()", "ba"},
          {"[1, 2, 3, 4].slice(1, 3)", "[2, 3]"},
          {"[1].slice(0, 2)", "error: cannot slice(0, 2), list is length 1"},
          {"[1].slice(-1, 0)", "error: cannot slice(-1, 0), negative indexes not supported"},
          {"[1, 2, 1].distinct()", "[1, 2]"}, {"[1, [2, [3]]].flatten()", "[1, 2, [3]]"},
          {"[1, [2, [3]]].flatten(2)", "[1, 2, 3]"}, {"lists.range(3)", "[0, 1, 2]"},
          {"lists.range(100000000)", "error: operation cancelled: actual cost limit exceeded"},
          {"cel.bind(l, lists.range(100000), l.map(i, l).flatten().size())",
           "error: operation cancelled: actual cost limit exceeded"},
          {"[7, 8].first().value() + [7, 8].last().value()", "15"},
          {"[].first().hasValue()", "false"});
}

Test(cel, patterns_are_those_of_go)
{
    CASES({"'a-b.c'.matches(r'^[\\w-.]+$')", "true"}, {"'baac'.findAll('a*')", "[, aa, ]"},
          {"'a1b2c3'.findAll('[0-9]', 2)", "[1, 2]"}, {"'ab'.findAll('^.')", "[a]"},
          {"'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaa_'.matches('^(([a-z]+-?)*|[a-z_]+)$')", "true"},
          {"'a'.matches('*')",
           "error: error parsing regexp: missing argument to repetition operator: `*`"});
}

Test(cel, edge_cases_are_those_of_kubernetes)
{
    CASES({"!isIP('01.2.3.4') && !isIP('::ffff:1.2.3.4')", "true"},
          {"'\\u00a0a '.trim() == 'a'", "true"}, {"string(100000000.0) == '1e+08'", "true"},
          {"string(0.000001) == '1e-06'", "true"}, {"string(1e21) == '1e+21'", "true"},
          {"[optional.of(1), optional.none()].unwrapOpt() == [1]", "true"},
          {"type(duration('1s')) == google.protobuf.Duration", "true"},
          {"string(123456.0) + ' ' + string(0.5)", "123456 0.5"},
          {"isCIDR('10.0.0.0/08')", "false"});
}

Test(cel, large_sets_are_merged_within_the_budget)
{
    enum { LEN = 20000 };
    arena_t arena = {0};
    cel_value_t *numbers = ARENA_ARRAY(&arena, cel_value_t, LEN + 1), size;
    for (int i = 0; i <= LEN; i++) numbers[i] = cel_int(i);
    const cel_value_t sets[] = {cel_set(&arena, numbers, LEN, NULL),
                                cel_set(&arena, numbers + 1, LEN, NULL)};
    const cel_t *cel;
    why_t why;
    cr_assert_eq(cel_compile(&arena, "size(a + b)", (const char *[]){"a", "b", NULL}, &cel, &why),
                 ERR_OK);
    cr_assert_eq(cel_eval(&arena, cel, sets, &size, &why), ERR_OK, "%s", why.text);
    cr_expect_eq(size.integer, LEN + 1);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
