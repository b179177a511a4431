// The picture of a request's path: a column for each actor, an arrow for each message.
#include "cli/troupectl/view/trace_drawing.h"
#include "support/leaks.h"

static Actor__TraceHop hop(const char *from, const char *to, const char *type, int64_t sent_us,
                           int64_t queued_us) {
    Actor__TraceHop h = {PROTOBUF_C_MESSAGE_INIT(&actor__trace_hop__descriptor)};
    h.from = from;
    h.to = to;
    h.type = type;
    h.sent_us = sent_us;
    h.queued_us = queued_us;
    h.handled_us = 10;
    return h;
}

static size_t count(const text_t *out, const char *part) {
    size_t found = 0;
    for (const char *at = text_str(out); (at = strstr(at, part)); at++) found++;
    return found;
}

Test(trace_drawing, an_arrow_for_each_message_and_the_slow_one_is_marked)
{
    Actor__TraceHop hops[] = {
        hop("cli/cli-1-a", "apiserver/<m1>", "troupe.api.Create", 1000, 20),
        hop("apiserver/<m1>", "apiserver/<m1>", "troupe.api.Check", 1030, 20),
        hop("apiserver/<m1>", "cli/cli-1-a", "troupe.api.Reply", 1060, 930),
    };
    hops[2].in_reply_to = 1;
    Actor__TraceHop *at[] = {&hops[0], &hops[1], &hops[2]};
    text_t out = TEXT_HEAP;
    trace_drawing(at, LENGTH_OF(at), &out);
    cr_assert_eq(count(&out, "class=\"life\""), 2, "%s", text_str(&out));
    cr_assert_eq(count(&out, "class=\"arrow"), 3);
    cr_assert_eq(count(&out, "class=\"arrow answer slow\""), 1);
    cr_assert_eq(count(&out, ">Reply 0.94 ms<"), 1);
    cr_assert_eq(count(&out, "<title>troupectl → apiserver/&#60;m1&#62;: troupe.api.Create<"), 1);
    cr_assert_eq(count(&out, ">1.00 ms from the first message"), 1);
    text_done(&out);
    ASSERT_NO_LEAKS();
}

Test(trace_drawing, of_a_long_path_the_beginning_is_drawn)
{
    enum { HOPS = TRACE_DRAWING_HOPS_MAX + 5 };
    Actor__TraceHop one = hop("store/m1", "disk/m1", "troupe.raft.DiskWrite", 0, 1), *at[HOPS];
    for (size_t i = 0; i < HOPS; i++) at[i] = &one;
    text_t out = TEXT_HEAP;
    trace_drawing(at, HOPS, &out);
    cr_assert_eq(count(&out, "class=\"arrow"), TRACE_DRAWING_HOPS_MAX);
    cr_assert_eq(count(&out, "The first 200 of 205 messages."), 1);
    text_done(&out);
    ASSERT_NO_LEAKS();
}
