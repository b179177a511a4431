// netlink_request - builds and sends requests on a netlink_t. Private to the netlink files.
#pragma once
#include "runtime/format/ip.h"
#include "runtime/linux/netlink.h"
#include <libmnl/libmnl.h>
#include <linux/rtnetlink.h>

enum { NETLINK_REQUEST_BYTES = 1024 };

struct nlmsghdr *netlink_begin(netlink_t *nl, char *buf, uint16_t type, uint16_t flags);
// Sends the request and reads answers until the last. Returns -1 with errno if the kernel refuses.
int netlink_ask(netlink_t *nl, const struct nlmsghdr *request, mnl_cb_t each, void *arg);
// The same for a dump. The socket stays usable after a failure. `what` names the list in errors.
err_t netlink_list(netlink_t *nl, const struct nlmsghdr *request, mnl_cb_t each, void *arg,
                   const char *what, why_t *why) MUST_USE;

static inline uint8_t netlink_family(ip_t ip) { return ip.family == IP_V4 ? AF_INET : AF_INET6; }
void netlink_put_ip(struct nlmsghdr *request, uint16_t type, ip_t ip); // nothing for IP_NONE
ip_t netlink_get_ip(const struct nlattr *attr);                        // IP_NONE for NULL
// Sorts the attributes that follow a header of `offset` bytes into `attrs`, by their type.
void netlink_get_attrs(const struct nlmsghdr *header, size_t offset, const struct nlattr **attrs,
                       size_t len);
