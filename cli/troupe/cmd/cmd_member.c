// member: who keeps the store, and changes of it, one at a time, through the leader.
#include "actors/machine/admin/store_ops.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "troupe/store.pb-c.h"

enum { CATCH_UP_MS = 30 * 60 * 1000, LOOK_MS = 500, HAND_OVER_MS = 5 * 1000, LED_LOOK_MS = 50 };

static err_t ask(client_t *client, arena_t *arena, const ProtobufCMessage *request,
                 Store__MemberReply **ret_reply, why_t *why) {
    return store_ask(client, arena, "store", request, &store__member_reply__descriptor,
                     (void **)ret_reply, why);
}

static err_t ask_list(client_t *client, arena_t *arena, Store__MemberReply **ret_reply,
                      why_t *why) {
    Store__MemberList list = PROTOBUF_C_MESSAGE_INIT(&store__member_list__descriptor);
    return ask(client, arena, &list.base, ret_reply, why);
}

static void print(arena_t *arena, const Store__MemberReply *reply) {
    store_print_peers(arena, reply->members, reply->n_members, reply->leader);
}

// A dry run asks whether it would be done: that changes nothing, and is refused alike.
static err_t wish(client_t *client, arena_t *arena, const store_ops_t *o,
                  Store__MemberTry__WishCase wish_case, ProtobufCMessage *wished, why_t *why) {
    Store__MemberTry try = {PROTOBUF_C_MESSAGE_INIT(&store__member_try__descriptor)};
    Store__MemberReply *reply = NULL;
    try.wish_case = wish_case;
    try.add = (Store__MemberAdd *)wished; // a union: whichever it is
    err_t err = ask(client, arena, o->dry_run ? &try.base : wished, &reply, why);
    if (err == ERR_OK && !o->dry_run) print(arena, reply);
    return err;
}

static err_t add(client_t *client, arena_t *arena, const store_ops_t *o, const char *member,
                 why_t *why) {
    Store__MemberAdd request = {PROTOBUF_C_MESSAGE_INIT(&store__member_add__descriptor)};
    request.member = member;
    request.witness = o->witness;
    return wish(client, arena, o, STORE__MEMBER_TRY__WISH_ADD, &request.base, why);
}

static err_t take_out(client_t *client, arena_t *arena, const store_ops_t *o, const char *member,
                      const char *what, why_t *why) {
    Store__MemberRemove request = {PROTOBUF_C_MESSAGE_INIT(&store__member_remove__descriptor)};
    request.member = member;
    err_t err = o->dry_run ? ERR_OK : store_confirm(o, what, why);
    if (err != ERR_OK) return err;
    return wish(client, arena, o, STORE__MEMBER_TRY__WISH_REMOVE, &request.base, why);
}

static const char *names_of(arena_t *arena, const Store__MemberReply *reply) {
    text_t names = {.arena = arena};
    for (size_t i = 0; i < reply->n_members; i++)
        text_addf(&names, "%s%s", i ? ", " : "", reply->members[i]->member);
    return text_str(&names);
}

static bool has_member(const Store__MemberReply *reply, const char *member) {
    for (size_t i = 0; i < reply->n_members; i++)
        if (streq(reply->members[i]->member, member)) return true;
    return false;
}

static err_t not_a_member(arena_t *arena, const Store__MemberReply *now, const char *member,
                          const char *next_step, why_t *why) {
    return why_set(why, ERR_NOT_FOUND, "no such member: %s. Members: %s%s", member,
                   names_of(arena, now), next_step);
}

static err_t promote(client_t *client, arena_t *arena, const store_ops_t *o, const char *member,
                     why_t *why) {
    Store__MemberPromote request = {PROTOBUF_C_MESSAGE_INIT(&store__member_promote__descriptor)};
    Store__MemberReply *now = NULL;
    err_t err = ask_list(client, arena, &now, why);
    if (err == ERR_OK && !has_member(now, member)) return not_a_member(arena, now, member, "", why);
    request.member = member;
    return err ? err : wish(client, arena, o, STORE__MEMBER_TRY__WISH_PROMOTE, &request.base, why);
}

// A leader that removes itself leaves before it can answer: the next one knows.
static err_t await_removed(client_t *client, const char *member, why_t *why) {
    int64_t until_ms = clock_monotonic_ms() + HAND_OVER_MS;
    err_t err = ERR_TIMEOUT;
    while (err == ERR_TIMEOUT && clock_monotonic_ms() < until_ms) {
        arena_t arena = {0};
        Store__MemberReply *reply = NULL;
        wait_for(LED_LOOK_MS);
        if (ask_list(client, &arena, &reply, NULL) == ERR_OK && !is_empty(reply->leader) &&
            !has_member(reply, member)) {
            printf("%s was removed. %s leads now.\n", member, reply->leader);
            print(&arena, reply);
            err = ERR_OK;
        }
        arena_done(&arena);
    }
    return err == ERR_OK ? err
                         : why_set(why, err,
                                   "%s led the store and did not confirm that it has left. `troupe "
                                   "member list` on "
                                   "another master shows whether it has",
                                   member);
}

// What may fail when `left` members vote: a majority has to stay.
static const char *may_fail_text(arena_t *arena, size_t left) {
    size_t may_fail = left ? (left - 1) / 2 : 0;
    return may_fail
               ? arena_printf(arena, "%zu members vote then: %zu of them may fail.", left, may_fail)
               : arena_printf(arena, "%zu member%s then: none may fail.", left,
                              left == 1 ? " votes" : "s vote");
}

static size_t voters_without(const Store__MemberReply *reply, const char *member) {
    size_t voters = 0;
    for (size_t i = 0; i < reply->n_members; i++)
        voters +=
            !streq(reply->members[i]->role, "learner") && !streq(reply->members[i]->member, member);
    return voters;
}

static err_t remove_(client_t *client, arena_t *arena, const store_ops_t *o, const char *member,
                     why_t *why) {
    Store__MemberReply *now = NULL;
    err_t err = ask_list(client, arena, &now, why);
    if (err != ERR_OK) return err;
    if (!has_member(now, member)) return not_a_member(arena, now, member, "", why);
    const char *what =
        arena_printf(arena, "%s leaves the store; its data folder stays where it is. %s", member,
                     may_fail_text(arena, voters_without(now, member)));
    bool leads = streq(or_empty(now->leader), member);
    err = take_out(client, arena, o, member, what, why);
    return err == ERR_UNAVAILABLE && leads ? await_removed(client, member, why) : err;
}

// Shows how far it is; true: it votes.
static bool is_promoted(client_t *client, arena_t *arena, const char *member) {
    Store__MemberPromote promote = {PROTOBUF_C_MESSAGE_INIT(&store__member_promote__descriptor)};
    Store__MemberReply *reply = NULL;
    promote.member = member;
    err_t err = ask(client, arena, &promote.base, &reply, NULL);
    if (err == ERR_OK || err == ERR_EXISTS) return true;
    if (ask_list(client, arena, &reply, NULL) != ERR_OK) return false;
    for (size_t i = 0; i < reply->n_members; i++) {
        const Store__PeerStatus *p = reply->members[i];
        if (!streq(p->member, member)) continue;
        if (p->snapshot_sent_bytes)
            store_progress.tell(NULL, "snapshot, bytes", p->snapshot_sent_bytes, p->snapshot_bytes);
        else
            store_progress.tell(NULL, "waiting for it, entries behind:", p->lag, 0);
    }
    return false;
}

static err_t wait_promoted(client_t *client, const char *member, why_t *why) {
    int64_t until_ms = clock_monotonic_ms() + CATCH_UP_MS;
    bool done = false;
    while (!done && clock_monotonic_ms() < until_ms) {
        arena_t arena = {0};
        done = is_promoted(client, &arena, member);
        arena_done(&arena);
        if (!done) wait_for(LOOK_MS);
    }
    store_progress_end();
    if (done) return ERR_OK;
    return why_set(why, ERR_TIMEOUT,
                   "%s has not caught up yet; it goes on. Promote it later: troupe member promote "
                   "%s",
                   member, member);
}

// One that lost its data, or whose data is damaged: out, in again as a learner, a voter when it has
// everything.
static err_t replace(client_t *client, arena_t *arena, const store_ops_t *o, const char *member,
                     why_t *why) {
    const char *what = arena_printf(
        arena,
        "%s leaves the store, joins it again and gets everything from the other members.\n"
        "Until it is done, no other member may fail. On %s's machine, now or while this command\n"
        "waits: troupe store rebuild. (That alone does all of this by itself.)",
        member, member);
    Store__MemberReply *now = NULL;
    err_t err = ask_list(client, arena, &now, why);
    if (err == ERR_OK && !has_member(now, member)) {
        // Mistyped, or an earlier attempt ended between the two steps.
        const char *next_step =
            arena_printf(arena,
                         ". If %s left the store before, continue with `troupe member add %s`",
                         member, member);
        return not_a_member(arena, now, member, next_step, why);
    }
    if (err == ERR_OK) err = take_out(client, arena, o, member, what, why);
    if (o->dry_run && err == ERR_OK) return err;
    if (err == ERR_OK) err = add(client, arena, o, member, why);
    return err == ERR_OK && !o->dry_run ? wait_promoted(client, member, why) : err;
}

// The leader answers when it begins to hand over. `member` empty: to anybody but `before`.
static err_t wait_led(client_t *client, const char *member, const char *before, why_t *why) {
    int64_t until_ms = clock_monotonic_ms() + HAND_OVER_MS;
    for (bool done = false; !done;) {
        arena_t arena = {0};
        Store__MemberReply *reply = NULL;
        const char *leader = ask_list(client, &arena, &reply, NULL) ? "" : or_empty(reply->leader);
        done = *leader && (*member ? streq(leader, member) : !streq(leader, before));
        bool late = !done && clock_monotonic_ms() >= until_ms;
        if (done) print(&arena, reply);
        if (late)
            why_set(why, ERR_TIMEOUT, "%s has not taken over within %d s; %s leads",
                    *member ? member : "another member", HAND_OVER_MS / 1000,
                    *leader ? leader : "no member");
        arena_done(&arena);
        if (late) return ERR_TIMEOUT;
        if (!done) wait_for(LED_LOOK_MS);
    }
    return ERR_OK;
}

static err_t transfer(client_t *client, arena_t *arena, const store_ops_t *o, const char *member,
                      why_t *why) {
    Store__LeaderTransfer request = {PROTOBUF_C_MESSAGE_INIT(&store__leader_transfer__descriptor)};
    Store__MemberReply *reply = NULL;
    request.member = or_empty(member);
    if (o->dry_run)
        return wish(client, arena, o, STORE__MEMBER_TRY__WISH_TRANSFER, &request.base, why);
    err_t err = ask(client, arena, &request.base, &reply, why);
    return err == ERR_OK ? wait_led(client, request.member, or_empty(reply->leader), why) : err;
}

static err_t list(client_t *client, arena_t *arena, const store_ops_t *o, const char *member,
                  why_t *why) {
    Store__MemberReply *reply = NULL;
    err_t err = ask_list(client, arena, &reply, why);
    if (err == ERR_OK) print(arena, reply);
    return err;
}

// What can be wished, and whether it needs a member's name.
static const struct {
    const char *verb;
    err_t (*run)(client_t *, arena_t *, const store_ops_t *, const char *member, why_t *);
    size_t words_min, words_max; // with the verb
    const char *would;           // of a dry run; NULL: it changes nothing
} verbs[] = {
    {"list", list, 1, 1, NULL},
    {"add", add, 2, 2, "would add it as a learner: "},
    {"promote", promote, 2, 2, "would make a voter of the learner "},
    {"remove", remove_, 2, 2, "would take out of the store "},
    {"replace", replace, 2, 2, "would take out of the store, and in again as a learner, "},
    {"transfer", transfer, 1, 2, "would hand the leadership over to "},
};

static err_t run(const store_ops_t *o, const char *const *words, size_t len, arena_t *arena,
                 why_t *why) {
    for (size_t i = 0; len && i < LENGTH_OF(verbs); i++) {
        if (!streq(words[0], verbs[i].verb)) continue;
        if (len < verbs[i].words_min || len > verbs[i].words_max) break;
        const char *member = len > 1 ? words[1] : NULL;
        client_t *client = NULL;
        err_t err = store_connect(o, &client, why);
        if (err == ERR_OK) err = verbs[i].run(client, arena, o, member, why);
        client_destroy(&client);
        if (err == ERR_OK && o->dry_run && verbs[i].would)
            printf("%s%s\n", verbs[i].would, member ? member : "the voter that is furthest");
        return err;
    }
    return why_set(
        why, ERR_USAGE,
        "say `list`, `transfer [MEMBER]`, or `add`, `promote`, `remove` or `replace` and a MEMBER");
}

err_t cmd_member(int argc, char **argv, why_t *why) {
    store_ops_t o = {0};
    const char *words[2];
    size_t len;
    err_t err = options_parse(store_online_options, argc - 1, argv + 1, &o, words, LENGTH_OF(words),
                              &len, why);
    if (err != ERR_OK) return err;
    if (o.help)
        return cmd_help(
            "troupe member list | add MEMBER | promote MEMBER | remove MEMBER | replace MEMBER |\n"
            "       troupe member transfer [MEMBER]",
            "list      members of the store, and how many log entries each one lacks\n"
            "add       adds a learner: it gets all data but has no vote. Start it with `join: "
            "true` in\n"
            "          store.yaml\n"
            "promote   makes a learner that has all data a voter\n"
            "remove    removes a member, also a lost one; asks first. If `troupectl get machines` "
            "lists it,\n"
            "          type `troupectl delete machine MEMBER` instead: else it is added again\n"
            "replace   for a member with lost or damaged data: removes it, adds it again and makes "
            "it a\n"
            "          voter when it has all data; asks first\n"
            "transfer  gives the leadership to MEMBER, or to the voter with the most entries\n"
            "\n"
            "MEMBER is a node's name. A change that would leave no majority is refused. With "
            "--dry-run\n"
            "the store only says whether it would accept the change.",
            store_online_options);
    arena_t arena = {0};
    err = store_vars_complete(&arena, &o.vars, why);
    if (err == ERR_OK) err = run(&o, words, len, &arena, why);
    arena_done(&arena);
    return err;
}
