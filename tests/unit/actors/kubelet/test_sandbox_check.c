// The pod of the test sandbox, and the texts of its failures.
#include "actors/kubelet/sandbox_check.h"
#include "runtime/base/utf8.h"
#include "support/leaks.h"

#define ID "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

Test(sandbox_check, its_sandbox_is_like_that_of_a_pod_and_its_leftovers_have_fixed_names)
{
    arena_t arena = {0};
    kubelet_args_t args = kubelet_args_filled(&arena, &(kubelet_args_t){.simulated = true}, "n1");
    pod_scene_t scene = sandbox_check_scene(&args, false, &arena);
    const Cri__PodSandboxConfig *config = pod_sandbox_config(&scene, 0, &arena);
    cr_expect_eq(config->linux->security_context->namespace_options->network,
                 CRI__NAMESPACE_MODE__POD);
    cr_expect_str_eq(config->linux->cgroup_parent, "/kubepods/besteffort/pod" SANDBOX_CHECK_UID);
    cr_expect_eq(config->dns_config->n_servers, 1);
    scene = sandbox_check_scene(&args, true, &arena);
    config = pod_sandbox_config(&scene, 0, &arena);
    cr_expect_eq(config->linux->security_context->namespace_options->network,
                 CRI__NAMESPACE_MODE__NODE);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(sandbox_check, the_text_of_a_failure_is_short_and_the_same_at_each_attempt)
{
    enum { LONG_CHARACTERS = 2000 };
    arena_t arena = {0};
    const kubelet_args_t args = {.sandbox_image = "pause:1"};
    const char *text = sandbox_check_failure_text(&args, "sandbox \"" ID "\":\nfaded 12", &arena);
    cr_expect(strstr(text, "sandbox \"ID\": faded 12. To fix it"), "%s", text);
    cr_expect(strstr(sandbox_check_failure_text(&args, "failed to get sandbox image", &arena),
                     "registry of pause:1, or import"));
    cr_expect(strstr(sandbox_check_failure_text(&args, "failed to stat parent: stat /x", &arena),
                     "troupe image repair"));
    text_t error = {.arena = &arena};
    text_add(&error, "\xff");
    for (size_t i = 0; i < LONG_CHARACTERS; i++) text_add(&error, "ä");
    text = sandbox_check_failure_text(&args, error.at, &arena);
    cr_expect(strlen(text) < LONG_CHARACTERS && utf8_is_valid(text, strlen(text)));
    cr_expect(sandbox_check_is_same_failure("udp :4321 refused 1", "udp :54321 refused 22"));
    cr_expect_not(sandbox_check_is_same_failure("udp :4321 refused", "udp :4321 refused again"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
