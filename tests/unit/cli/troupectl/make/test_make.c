// Objects that short commands build.
#include "cli/troupectl/make/make.h"
#include "runtime/api/message/msg.h"
#include "support/leaks.h"

Test(make, run_with_replicas_gives_a_deployment_labelled_run)
{
    arena_t arena = {0};
    why_t why = {0};
    flags_t o = {.image = "nginx", .port = "80", .replicas = "2"};
    words_t none = {0};
    Apps__Deployment *d = make_deployment(&arena, "web", "run", &o, &none, &why);
    cr_assert_not_null(d, "%s", why.text);
    cr_assert_eq(d->spec->replicas, 2);
    cr_assert_str_eq(object_label(&d->base, "run"), "web");
    cr_assert_str_eq(object_label(&d->spec->template_->base, "run"), "web");
    cr_assert_str_eq(d->spec->selector->matchlabels[0]->value, "web");
    cr_assert_str_eq(d->spec->template_->spec->containers[0]->name, "web");
    cr_assert_eq(d->spec->template_->spec->containers[0]->ports[0]->containerport, 80);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(make, create_deployment_names_its_container_after_the_image)
{
    arena_t arena = {0};
    why_t why;
    flags_t o = {.image = "registry.example/library/nginx:1.22"};
    words_t none = {0};
    Apps__Deployment *d = make_deployment(&arena, "web", "app", &o, &none, &why);
    cr_assert_str_eq(d->spec->template_->spec->containers[0]->name, "nginx");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(make, given_labels_are_the_only_ones)
{
    arena_t arena = {0};
    why_t why;
    words_t none = {0};
    flags_t o = {.image = "nginx", .labels = "app=web,tier=front"};
    Core__Pod *pod = make_pod(&arena, "one", &o, &none, &why);
    cr_assert_eq(pod->metadata->n_labels, 2);
    cr_assert_str_eq(object_label(&pod->base, "app"), "web");
    Apps__Deployment *d = make_deployment(&arena, "one", "run", &o, &none, &why);
    cr_assert_eq(d->spec->template_->metadata->n_labels, 2);
    cr_assert_eq(d->spec->selector->n_matchlabels, 2);
    cr_assert_str_eq(d->spec->selector->matchlabels[1]->key, "tier");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(make, says_what_is_wrong_with_the_words)
{
    arena_t arena = {0};
    why_t why;
    words_t none = {0};
    cr_assert_null(make_pod(&arena, "web", &(flags_t){0}, &none, &why));
    cr_assert_str_eq(why.text, "required flag(s) \"image\" not set");
    cr_assert_null(
        make_pod(&arena, "web", &(flags_t){.image = "nginx", .port = "http"}, &none, &why));
    cr_assert_str_eq(why.text, "invalid --port \"http\": want a number");
    cr_assert_null(make_deployment(&arena, "web", "run",
                                   &(flags_t){.image = "nginx", .replicas = "-1"}, &none, &why));
    cr_assert_null(
        make_pod(&arena, "web", &(flags_t){.image = "nginx", .labels = "a"}, &none, &why));
    cr_assert_null(
        make_service(&arena, "web", &(labels_t){0}, &(serveds_t){0}, &(flags_t){0}, &why));
    cr_assert_str_eq(why.text, "couldn't find port via --port flag or introspection");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(make, a_service_takes_the_port_of_the_pods)
{
    arena_t arena = {0};
    why_t why;
    words_t none = {0};
    Core__Pod *pod =
        make_pod(&arena, "web", &(flags_t){.image = "nginx", .port = "8080"}, &none, &why);
    serveds_t served = {0};
    make_served(&pod->base, &served);
    labels_t labels;
    cr_assert_eq(workload_labels(&pod_kind, &pod->base, &labels, &why), ERR_OK);
    Core__Service *s = make_service(&arena, "web", &labels, &served,
                                    &(flags_t){.type = "NodePort", .target_port = "http"}, &why);
    vec_done(&served);
    cr_assert_not_null(s, "%s", why.text);
    cr_assert_eq(s->spec->ports[0]->port, 8080);
    cr_assert_str_eq(s->spec->ports[0]->targetport->strval, "http");
    cr_assert_str_eq(s->spec->selector[0]->key, "run");
    cr_assert_str_eq(s->spec->type, "NodePort");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(make, a_service_has_the_protocols_of_its_ports)
{
    static const struct {
        flags_t o;
        const char *wanted;
    } rows[] = {{{0}, "53/UDP 53/TCP 9153/TCP"},
                {{.port = "53"}, "53/UDP 53/TCP"},
                {{.port = "9153"}, "9153/TCP"},
                {{.port = "9153,80"}, "9153/TCP 80/TCP"},
                {{.port = "53", .protocol = "TCP"}, "53/TCP"},
                {{.port = "9153", .protocol = "UDP"}, "9153/UDP"}};
    served_t ports[] = {{53, "UDP"}, {53, "TCP"}, {9153, "TCP"}};
    serveds_t served = {ports, LENGTH_OF(ports), LENGTH_OF(ports)};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        why_t why;
        Core__Service *s = make_service(&arena, "s", &(labels_t){0}, &served, &rows[i].o, &why);
        cr_assert_not_null(s, "%s", why.text);
        text_t got = {.arena = &arena};
        for (size_t p = 0; p < s->spec->n_ports; p++)
            text_addf(&got, "%s%d/%s", p ? " " : "", s->spec->ports[p]->port,
                      s->spec->ports[p]->protocol);
        cr_expect_str_eq(text_str(&got), rows[i].wanted);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(make, the_words_of_create_deployment_are_the_command_and_those_of_run_are_arguments)
{
    arena_t arena = {};
    why_t why;
    const flags_t o = {.image = "i"};
    const words_t words = {.at = (const char *[]){"false"}, .len = 1};
    const Core__Container *created =
        make_deployment(&arena, "x", "app", &o, &words, &why)->spec->template_->spec->containers[0];
    const Core__Container *run =
        make_deployment(&arena, "x", "run", &o, &words, &why)->spec->template_->spec->containers[0];
    cr_expect(created->n_command == 1 && !created->n_args);
    cr_expect(run->n_args == 1 && !run->n_command);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
