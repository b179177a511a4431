// The picture of a cluster: which processes share a frame, and which links are drawn.
#include "cli/troupe/view/cluster_drawing.h"
#include "support/leaks.h"

enum { SCENE_ACTORS_MAX = 256 };

typedef struct {
    arena_t arena;
    Actor__ActorInfo *at[SCENE_ACTORS_MAX];
    Actor__ActorInfos infos;
    text_t out;
} drawing_scene_t;

static void add(drawing_scene_t *s, const char *host, const char *role, const char *name,
                const char *state) {
    Actor__ActorInfo *a = ARENA_NEW(&s->arena, Actor__ActorInfo);
    *a = (Actor__ActorInfo){PROTOBUF_C_MESSAGE_INIT(&actor__actor_info__descriptor)};
    a->address = arena_printf(&s->arena, "%s/%s", role, name);
    a->role = arena_strdup(&s->arena, role);
    a->host = a->process = arena_strdup(&s->arena, host);
    a->state = state;
    s->at[s->infos.n_actors++] = a;
}

static const char *endpoint(drawing_scene_t *s, const char *way, size_t master) {
    return arena_printf(&s->arena, "%s:tcp://10.0.0.%zu:6440", way, master);
}

// Each worker is linked to each master, but the last `lonely` workers only to the first one.
static void scene_open(drawing_scene_t *s, size_t masters, size_t workers, size_t lonely) {
    *s = (drawing_scene_t){.infos = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_infos__descriptor)}};
    s->infos.actors = s->at;
    for (size_t i = 0; i < masters; i++) {
        const char *host = arena_printf(&s->arena, "m%zu", i);
        add(s, host, "apiserver", host, "ready");
        add(s, host, "store", host, "ready");
        add(s, host, "link", endpoint(s, "listen", i), "ready");
        for (size_t j = 0; j < i; j++) add(s, host, "link", endpoint(s, "connect", j), "ready");
    }
    for (size_t i = 0; i < workers; i++) {
        const char *host = arena_printf(&s->arena, "w%zu", i);
        add(s, host, "kubelet", host, "ready");
        for (size_t j = 0; j < (i + lonely < workers ? masters : 1); j++)
            add(s, host, "link", endpoint(s, "connect", j), "ready");
    }
}

static void scene_draw(drawing_scene_t *s) {
    cluster_parts_t parts = parts_from_actors(&s->arena, &s->infos);
    cluster_drawing(&parts, &s->out);
}

static void scene_close(drawing_scene_t *s) {
    text_done(&s->out);
    arena_done(&s->arena);
    ASSERT_NO_LEAKS();
}

static size_t count(const drawing_scene_t *s, const char *part) {
    size_t found = 0;
    for (const char *at = text_str(&s->out); (at = strstr(at, part)); at++) found++;
    return found;
}

Test(cluster_drawing, alike_processes_share_a_frame_and_a_line)
{
    static const struct {
        size_t masters, workers, lonely;
        size_t frames, links;
    } cases[] = {
        {1, 0, 0, 0, 0},  {1, 1, 0, 0, 1}, {3, 0, 0, 1, 0}, {3, 20, 0, 2, 1}, // not 60 lines
        {3, 20, 1, 2, 4}, // one worker lacks two links, so the first master differs from the others
        {0, 0, 0, 0, 0},
    };
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        drawing_scene_t s;
        scene_open(&s, cases[i].masters, cases[i].workers, cases[i].lonely);
        scene_draw(&s);
        cr_assert_eq(count(&s, "class=\"frame\""), cases[i].frames, "%zu: %s", i, text_str(&s.out));
        cr_assert_eq(count(&s, "class=\"link\""), cases[i].links, "%zu: %s", i, text_str(&s.out));
        cr_assert_eq(count(&s, "class=\"process\""), cases[i].masters + cases[i].workers);
        scene_close(&s);
    }
}

Test(cluster_drawing, pods_are_counted_and_actors_that_are_not_ready_are_marked)
{
    drawing_scene_t s;
    scene_open(&s, 1, 1, 0);
    add(&s, "w0", "pod", "default.web", "ready");
    add(&s, "w0", "pod", "default.db", "ready");
    add(&s, "w0", "proxy", "<w0>", "backoff");
    scene_draw(&s);
    cr_assert_eq(count(&s, ">2 pods<"), 1, "%s", text_str(&s.out));
    cr_assert_eq(count(&s, "class=\"node failed\""), 1);
    cr_assert_eq(count(&s, "<title>proxy/&#60;w0&#62;: backoff<"), 1);
    cr_assert_eq(count(&s, "Red: not ready."), 1);
    scene_close(&s);
}
