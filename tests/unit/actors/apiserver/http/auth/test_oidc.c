// The AuthenticationConfiguration, and the users that claims become. tests/e2e/api/test_oidc.sh
// checks signatures and keys.
#include "actors/apiserver/http/auth/oidc_claims.h"
#include "support/leaks.h"

#define HEAD      "{apiVersion: apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration, "
#define ISSUER    "issuer: {url: 'https://a.example', audiences: [k]}, "
#define SUB       "username: {claim: sub, prefix: ''}"
#define JWT(more) HEAD "jwt: [{" more "}]}"
#define MAPPINGS(more) JWT(ISSUER "claimMappings: {" more "}")
#define RULES(more)    JWT(ISSUER "claimMappings: {" SUB "}, " more)
#define ABOUT(more)    JWT("issuer: {" more "}, claimMappings: {" SUB "}")

Test(oidc, a_configuration_that_would_not_act_as_written_is_refused)
{
    static const char *const rows[][2] = {
        {"", "the file needs"},
        {HEAD "jwts: []}", "jwts: unknown key"},
        {HEAD "jwt: [a]}", "must be a map"},
        {HEAD "anonymous: {conditions: [{path: /livez}]}}", "conditions need enabled"},
        {JWT(""), "url is missing"},
        {ABOUT("url: 'http://a.example', audiences: [k]"), "url: must be an https URL"},
        {ABOUT("url: 'https://a.example?x', audiences: [k]"), "url: must be an https URL"},
        {ABOUT("url: '" JWT_ISSUER "', audiences: [k]"), "the cluster's own tokens"},
        {ABOUT("url: 'https://a.example'"), "audiences is missing"},
        {ABOUT("url: 'https://a.example', audiences: [k, l]"), "must be MatchAny"},
        {ABOUT("url: 'https://a.example', audiences: [k], certificateAuthority: x"),
         "certificateAuthority: "},
        {JWT(ISSUER "claimMappings: {" SUB "}}, {" ISSUER "claimMappings: {" SUB "}"),
         "given twice"},
        {MAPPINGS(""), "username needs"},
        {MAPPINGS("username: {claim: sub}"), "prefix is missing"},
        {MAPPINGS("username: {expression: claims.sub, prefix: a}"), "cannot be combined"},
        {MAPPINGS("username: {expression: '1'}"), "must evaluate to string"},
        {MAPPINGS("username: {expression: claims.email}"), "email_verified"},
        {MAPPINGS(SUB ", extra: [{key: a.k8s.io/b, valueExpression: claims.a}]"),
         "a domain of yours"},
        {RULES("claimValidationRules: [{claim: a, expression: 'true'}]"), "either claim"},
        {RULES("claimValidationRules: [{expression: user.uid}]"), "undeclared reference"},
        {RULES("userValidationRules: [{expression: \"user.name == ''\"}]"),
         "undefined field 'name'"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        oidc_config_t config;
        why_t why = {0};
        cr_expect(oidc_config_parse(&arena, "f", rows[i][0], &config, &why), "%s", rows[i][0]);
        cr_expect(has_prefix(why.text, "f:") && strstr(why.text, rows[i][1]), "%s: %s", rows[i][0],
                  why.text);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// Returns "NAME|UID|GROUPS|EXTRA", or the refusal. The time is 1000 s.
static const char *user_of(arena_t *arena, const char *file, const char *claims) {
    oidc_config_t config;
    const user_t *user;
    nodes_t trees;
    why_t why;
    cr_assert_eq(oidc_config_parse(arena, "f", file, &config, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(node_parse_yaml(arena, claims, strlen(claims), 100, 1, &trees, &why), ERR_OK);
    if (oidc_claims_user(arena, config.issuers, trees.at[0], 1000 * 1000, &user, &why))
        return arena_strdup(arena, why.text);
    text_t out = {.arena = arena};
    text_addf(&out, "%s|%s|", user->name, user->uid);
    for (const char *const *g = user->groups; g[1]; g++)
        text_addf(&out, "%s;", *g); // all but the common one
    for (size_t i = 0; i < user->extra_len; i++)
        for (size_t k = 0; k < user->extra[i]->n_values; k++)
            text_addf(&out, "|%s=%s", user->extra[i]->key, user->extra[i]->values[k]);
    return text_str(&out);
}

#define CLAIMS(more) "{aud: k, exp: 1001, sub: anna, " more "}"
#define EMAIL        MAPPINGS("username: {claim: email, prefix: ''}")
#define GROUPS       MAPPINGS(SUB ", groups: {claim: g, prefix: 'o:'}")
#define TENANT       RULES("claimValidationRules: [{claim: t, requiredValue: blue}]")
#define LEVEL        RULES("claimValidationRules: [{expression: 'claims.level > 1', message: low}]")
#define BARE         MAPPINGS(SUB ", groups: {claim: g, prefix: ''}")
#define RESERVED(name)                                                                       \
    "it names \"" name "\", and an issuer cannot give a name that begins with \"system:\". " \
    "Map it with a prefix, and bind a role to that name"
#define NO_SYSTEM                                                           \
    JWT(ISSUER "claimMappings: {" SUB ", groups: {claim: g, prefix: ''}}, " \
               "userValidationRules: [{expression: \"user.groups.all(g, "   \
               "!g.startsWith('system:'))\", message: reserved}]")

Test(oidc, claims_become_a_user_or_are_refused)
{
    static const char *const rows[][3] = {
        {MAPPINGS(SUB), CLAIMS(""), "anna||"},
        {MAPPINGS(SUB), "{aud: [x, k], exp: 1000.5, nbf: 1059, sub: anna}", "anna||"},
        {MAPPINGS(SUB), "{aud: [x], exp: 1001, sub: anna}", "it is for another audience"},
        {MAPPINGS(SUB), "{exp: 1001, sub: anna}", "it is for another audience"},
        {MAPPINGS(SUB), "{aud: k, exp: 999, sub: anna}", "it has expired"},
        {MAPPINGS(SUB), "{aud: k, sub: anna}", "it has expired"},
        {MAPPINGS(SUB), CLAIMS("nbf: 1061"), "it is not valid yet; check the clocks"},
        {MAPPINGS(SUB), "{aud: k, exp: 1001, sub: ''}", "it has no text for username"},
        {MAPPINGS(SUB), "{aud: k, exp: 1001, sub: 5}", "it has no text for username"},
        {MAPPINGS(SUB), CLAIMS("jti: j"),
         "anna|||authentication.kubernetes.io/credential-id=JTI=j"},
        {EMAIL, CLAIMS("email: a@b, email_verified: true"), "a@b||"},
        {EMAIL, CLAIMS("email: a@b, email_verified: 'true'"), "its email address is not verified"},
        {GROUPS, CLAIMS("g: 'a,b'"), "anna||o:a,b;"},
        {GROUPS, CLAIMS("g: [a, b]"), "anna||o:a;o:b;"},
        {GROUPS, CLAIMS(""), "anna||"},
        {GROUPS, CLAIMS("g: [1]"), "groups must be a text or a list of texts"},
        {GROUPS, CLAIMS("_claim_names: {g: s}"),
         "its groups are a distributed claim, which is not supported"},
        {TENANT, CLAIMS("t: blue"), "anna||"},
        {TENANT, CLAIMS("t: red"), "claim t is not \"blue\""},
        {LEVEL, CLAIMS("level: 2"), "anna||"},
        {LEVEL, CLAIMS("level: 1"), "a rule failed: low"},
        {LEVEL, CLAIMS(""), "a rule failed: low: no such key: level"},
        {NO_SYSTEM, CLAIMS("g: [a]"), "anna||a;"},
        {NO_SYSTEM, CLAIMS("g: [a, 'system:masters']"), "a rule failed: reserved"},
        {BARE, CLAIMS("g: [a, 'system:masters']"), RESERVED("system:masters")},
        {BARE, CLAIMS("g: 'system:nodes'"), RESERVED("system:nodes")},
        {BARE, "{aud: k, exp: 1001, sub: 'system:node:a'}", RESERVED("system:node:a")},
        {GROUPS, CLAIMS("g: ['system:masters']"), "anna||o:system:masters;"},
        {MAPPINGS(
             "username: {expression: \"claims.sub + ':x'\"}, uid: {expression: claims.o.id}, "
             "groups: {expression: \"claims.roles.split(',')\"}, extra: [{key: a.example/r, "
             "valueExpression: \"['1', '', '2']\"}, {key: a.example/s, valueExpression: \"''\"}]"),
         CLAIMS("o: {id: u}, roles: 'a,b'"), "anna:x|u|a;b;|a.example/r=1|a.example/r=2"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(user_of(&arena, rows[i][0], rows[i][1]), rows[i][2], "row %zu: %s", i,
                         user_of(&arena, rows[i][0], rows[i][1]));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
