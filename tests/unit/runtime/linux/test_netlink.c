// netlink: what the kernel answers, and when.
#include "runtime/linux/netlink.h"
#include "tests/support/leaks.h"
#include <libmnl/libmnl.h>
#include <linux/rtnetlink.h>
#include <sys/socket.h>

// As if a list had been given up in the middle: its answers still lie in the socket.
static void leave_answers(const netlink_t *nl) {
    char buf[1024];
    struct nlmsghdr *request = mnl_nlmsg_put_header(buf);
    request->nlmsg_type = RTM_GETROUTE;
    request->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
    request->nlmsg_seq = 99;
    struct rtmsg *rtm = mnl_nlmsg_put_extra_header(request, sizeof *rtm);
    rtm->rtm_family = AF_INET;
    cr_assert_eq(send(netlink_fd(nl), request, request->nlmsg_len, 0), (ssize_t)request->nlmsg_len);
}

Test(netlink, a_list_that_ended_in_the_middle_does_not_spoil_later_ones)
{
    arena_t arena = {0};
    netlink_t *nl;
    why_t why;
    route_t *routes;
    size_t len;
    cr_assert_eq(netlink_new(&nl, &why), ERR_OK, "%s", why.text);
    leave_answers(nl);
    cr_assert_neq(netlink_routes(nl, &arena, &routes, &len, &why), ERR_OK);
    cr_assert_eq(netlink_routes(nl, &arena, &routes, &len, &why), ERR_OK, "%s", why.text);
    netlink_destroy(&nl);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
