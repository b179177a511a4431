#include "actors/apiserver/http/auth/users.h"
#include "actors/apiserver/http/auth/socket_token.h"
#include "actors/apiserver/http/auth/token_file.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/utf8.h"
#include "runtime/format/percent.h"
#include "runtime/io/typed_file.h"
#include "runtime/net/upgrade.h"
#include <strings.h>

// Returns the groups that a row of the token file lists, and the one that every authenticated user
// has.
static const char *const *groups_of(arena_t *arena, const char *list) {
    size_t max = 3; // the last of the list, the common one, NULL
    for (const char *c = list; *c; c++) max += *c == ',';
    const char **groups = ARENA_ARRAY(arena, const char *, max);
    size_t count = 0;
    while (*list) {
        size_t len = strcspn(list, ",");
        if (len) groups[count++] = arena_strndup(arena, list, len);
        list += len + (list[len] == ',');
    }
    groups[count] = "system:authenticated";
    return groups;
}

static void add_user(void *arg, const token_file_row_t *row) {
    users_t *users = arg;
    user_t *user = ARENA_NEW(&users->arena, user_t);
    *user = (user_t){.name = row->user,
                     .uid = row->uid,
                     .groups = groups_of(&users->arena, row->groups)};
    map_put(&users->by_token, row->token, user);
}

err_t users_load(users_t *users, const char *path, why_t *why) {
    if (is_empty(path)) return ERR_OK;
    text_t text;
    err_t err = typed_file_read(&users->arena, path, &text, why);
    return err ? err : token_file_parse(&users->arena, path, text.at, add_user, users, NULL, why);
}

void users_done(users_t *users) {
    map_done(&users->by_token);
    arena_done(&users->arena);
}

static const user_t *user_of_certificate(arena_t *arena, const http_exchange_t *x) {
    size_t len = 0;
    while (x->organizations[len]) len++;
    const char **groups = ARENA_ARRAY(arena, const char *, len + 2);
    for (size_t i = 0; i < len; i++) groups[i] = arena_strdup(arena, x->organizations[i]);
    groups[len] = "system:authenticated";
    user_t *user = ARENA_NEW(arena, user_t);
    *user = (user_t){.name = x->common_name, .uid = or_empty(x->certificate_uid), .groups = groups};
    return user;
}

static const char *const no_groups[] = {NULL};

static const char *token_of_socket(arena_t *arena, const http_exchange_t *x) {
    enum { LINES_MAX = 16 };
    const char *lines[LINES_MAX];
    size_t len = http_request_headers(x, "Sec-WebSocket-Protocol", lines, LINES_MAX);
    text_t all = {.arena = arena};
    for (size_t i = 0; i < len && i < LINES_MAX; i++) text_addf(&all, "%s,", lines[i]);
    return socket_token_read(arena, text_str(&all));
}

const char *users_bearer_token(arena_t *arena, const http_exchange_t *x) {
    static const char scheme[] = "Bearer ";
    const char *header = http_request_header(x, "Authorization");
    bool is_bearer = header && strncasecmp(header, scheme, strlen(scheme)) == 0;
    const char *token = is_bearer ? header + strlen(scheme) : "";
    token += strspn(token, " ");
    return *token || upgrade_of(x) != UPGRADE_WEBSOCKET ? token : token_of_socket(arena, x);
}

const user_t *users_authenticate(const users_t *users, arena_t *arena, const http_exchange_t *x) {
    static const char *const unauthenticated[] = {"system:unauthenticated", NULL};
    static const user_t anonymous = {.name = "system:anonymous",
                                     .uid = "",
                                     .groups = unauthenticated};
    if (*x->common_name) return user_of_certificate(arena, x);
    const char *token = users_bearer_token(arena, x);
    if (!*token) return x->is_certificate_refused ? NULL : &anonymous;
    const user_t *known = map_get(&users->by_token, token);
    if (known) return known;
    user_t *account = ARENA_NEW(arena, user_t);
    *account =
        (user_t){.name = "", .uid = "", .groups = no_groups, .token = arena_strdup(arena, token)};
    return account;
}

// ---- acting as another user ---------------------------------------------------------------------
enum { GROUPS_MAX = 64, EXTRA_MAX = 64 };
#define EXTRA "Impersonate-Extra-"

typedef struct {
    arena_t *arena;
    user_t *user;
    size_t values_len;
} users_extra_t;

// A header may hold any bytes, but answers and certificate requests show the user as JSON.
static const char *copy_as_utf8(arena_t *arena, const char *value) {
    text_t copy = {.arena = arena};
    utf8_add_mended(&copy, or_empty(value), strlen(or_empty(value)));
    return text_str(&copy);
}

// The key in the name of a header: small letters, with %XX for those that a name cannot have.
static const char *extra_key(arena_t *arena, const char *name) {
    char *key = arena_strdup(arena, name);
    for (char *c = key; *c; c++)
        if (*c >= 'A' && *c <= 'Z') *c = (char)(*c - 'A' + 'a');
    return copy_as_utf8(arena, percent_decode(key, PERCENT_PATH));
}

static void add_extra(void *arg, const char *name, const char *value) {
    users_extra_t *in = arg;
    user_t *user = in->user;
    if (strncasecmp(name, EXTRA, strlen(EXTRA)) != 0 || in->values_len == EXTRA_MAX) return;
    const char *key = extra_key(in->arena, name + strlen(EXTRA));
    size_t at = 0;
    while (at < user->extra_len && !streq(user->extra[at]->key, key)) at++;
    if (at == user->extra_len) {
        user->extra[user->extra_len++] = MSG_NEW(in->arena, Api__Extra, api__extra__descriptor);
        user->extra[at]->key = key;
    }
    REPEATED_ADD(in->arena, user->extra[at], values, copy_as_utf8(in->arena, value));
    in->values_len++;
}

static void find_impersonation(void *arg, const char *name, const char *value) {
    *(bool *)arg |= strncasecmp(name, "Impersonate-", strlen("Impersonate-")) == 0;
}

const user_t *users_impersonate(arena_t *arena, const user_t *user, const http_exchange_t *x,
                                const char **ret_what) {
    bool is_asked = false;
    http_each_header(x, find_impersonation, &is_asked);
    if (!is_asked) return user;
    const char *name = http_request_header(x, "Impersonate-User");
    const char *uid = http_request_header(x, "Impersonate-Uid");
    const char **groups = ARENA_ARRAY(arena, const char *, GROUPS_MAX + 1);
    size_t count = http_request_headers(x, "Impersonate-Group", groups, GROUPS_MAX);
    for (size_t i = 0; i < count && i < GROUPS_MAX; i++) groups[i] = copy_as_utf8(arena, groups[i]);
    user_t *other = ARENA_NEW(arena, user_t);
    *other = (user_t){.name = copy_as_utf8(arena, name),
                      .uid = copy_as_utf8(arena, uid),
                      .groups = groups,
                      .extra = ARENA_ARRAY(arena, Api__Extra *, EXTRA_MAX),
                      .by = user};
    http_each_header(x, add_extra, &(users_extra_t){arena, other});
    if (!name && !uid && !count && !other->extra_len) return user;
    if (!is_empty(name)) return other;
    text_t what = {.arena = arena};
    for (size_t i = 0; i < count && i < GROUPS_MAX; i++)
        text_addf(&what, "%s{Group  %s    }", i ? " " : "", groups[i]);
    *ret_what = text_str(&what);
    return NULL;
}

bool user_is_master(const user_t *user) {
    if (user->by || user->token) return false;
    for (const char *const *g = user->groups; *g; g++)
        if (streq(*g, "system:masters")) return true;
    return false;
}

Api__Identity *user_identity(arena_t *arena, const user_t *user) {
    Api__Identity *as = ARENA_NEW(arena, Api__Identity);
    api__identity__init(as);
    as->user = user->name;
    as->uid = user->uid;
    while (user->groups[as->n_groups]) as->n_groups++;
    as->groups = (const char **)user->groups;
    as->extra = user->extra;
    as->n_extra = user->extra_len;
    as->token = or_empty(user->token);
    if (user->by) as->by = user_identity(arena, user->by);
    return as;
}
