// Only a failure in containerd's databases counts as damage.
#include "actors/kubelet/cri/containerd_log.h"
#include "support/leaks.h"
#include <criterion/criterion.h>

#define LINE(level, rest) "time=\"T\" level=" level " msg=" rest "\n"
#define START             LINE("info", "\"starting containerd\" version=1")
#define TRACE(first)                                                                    \
    "\ngoroutine 1 [running]:\nruntime.throw({0x1})\n\tgo.etcd.io/bbolt/x.go:1\n" first \
    "(0x1)\n\tx.go:1\ngo.etcd.io/bbolt.(*DB).View(0x1)\n"
#define CRASH "panic: invalid freelist page\n" TRACE("go.etcd.io/bbolt.(*freelist).read")
#define PLUGIN(name, error) \
    LINE("warning", "\"failed to load plugin io.containerd." name "\" error=\"" error "\"")

Test(containerd_log, failures_are_classified)
{
    static const struct {
        const char *log, *error;
        containerd_damage_t damage;
    } rows[] = {
        {"", ""},
        {START CRASH, "panic: invalid freelist page", CONTAINERD_DAMAGE_CRASH},
        {START "fatal error: fault\n" TRACE("github.com/c/vendor/go.etcd.io/bbolt.read"),
         "fatal error: fault", CONTAINERD_DAMAGE_CRASH},
        {START CRASH START, ""},
        {START "panic: nil map\n" TRACE("github.com/containerd/metadata.read"), "panic: nil map"},
        {START PLUGIN("metadata.v1.bolt", "invalid database"), "invalid database",
         CONTAINERD_DAMAGE_REFUSED},
        {START LINE("warning", "\"failed to load plugin\" error=\"checksum error\" id=bolt"),
         "checksum error", CONTAINERD_DAMAGE_REFUSED},
        {START PLUGIN("metadata.v1.bolt", "no space left on device"), ""},
        {START PLUGIN("grpc.v1.cri", "invalid plugin config"), "invalid plugin config"},
        {"containerd: failed to load TOML\n", "failed to load TOML"},
        {START LINE("fatal", "\"Failed to run CRI service\" error=\"no port\""), "no port"},
        // A pod has chosen these texts.
        {START LINE("error", "\"pull\" error=\"invalid database\""), ""},
        {START LINE("info", "\"exec  msg=\\\"failed to load plugin\" error=\"invalid database\""),
         ""},
        {START LINE("info", "\"exec \\npanic: x\\ngoroutine 1\\ngo.etcd.io/bbolt.x\""), ""},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        CLEANUP(arena_done) arena_t arena = {0};
        containerd_failure_t failure = containerd_log_failure(&arena, rows[i].log);
        cr_expect_eq(failure.damage, rows[i].damage, "row %zu", i);
        cr_expect_str_eq(or_empty(failure.error), rows[i].error, "row %zu", i);
    }
    ASSERT_NO_LEAKS();
}
