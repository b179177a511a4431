// What a pod actor reads from the annotations of a container that was there before it.
#include "actors/kubelet/pod/pod_state.h"
#include "support/leaks.h"
#include "tests/support/valid.h"

#define POD(cpu, told)                                                                          \
    "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: i, " \
    "resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}], resources: "         \
    "{requests: {cpu: " cpu "}}}]}, status: {containerStatuses: [{name: c, image: i, imageID: " \
    "'', ready: true, restartCount: 0, containerID: 'containerd://1', state: {running: {}}, "   \
    "resources: {requests: {cpu: " told "}}}]}}"

static pod_t pod_of(arena_t *arena, const char *text) {
    pod_t self = {0};
    record_t *record = record_new(valid_object(arena, text));
    pod_take_spec(&self, record);
    record_unref(&record);
    return self;
}

// hash, size: NULL: it has no such annotation.
static pod_container_t read_marks(const pod_t *self, container_state_t state, const char *hash,
                                  const char *size) {
    pod_container_t c = {.id = "1", .name = "c", .state = state, .adopted = true};
    Cri__ContainerStatus__AnnotationsEntry notes[] = {{.key = ANNOTATION_HASH, .value = hash},
                                                      {.key = ANNOTATION_SIZE, .value = size}};
    Cri__ContainerStatus__AnnotationsEntry *both[] = {&notes[0], &notes[1]};
    Cri__ContainerStatus status = {.n_annotations = size ? 2 : 1, .annotations = both};
    pod_read_marks(self, &c, &status);
    return c;
}

Test(pod_marks, a_container_of_an_earlier_version_stays)
{
    arena_t arena = {0};
    pod_t self = pod_of(&arena, POD("1", "1"));
    const pod_member_t *m = &self.members.at[0];
    const char *old = arena_printf(&arena, "%x", container_hash_with_size(m->spec));
    cr_expect_eq(read_marks(&self, CONTAINER_RUNNING, old, NULL).hash, m->hash);
    cr_expect_neq(read_marks(&self, CONTAINER_RUNNING, "5", NULL).hash, m->hash);
    pod_clear(&self);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pod_marks, what_the_api_has_of_a_size_is_newer)
{
    arena_t arena = {0};
    pod_t self = pod_of(&arena, POD("1", "2"));
    cr_expect_eq(
        read_marks(&self, CONTAINER_RUNNING, "5", "cpu=3000/-1 memory=-1/-1").size.cpu_request,
        2000);
    pod_clear(&self);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pod_marks, a_container_that_was_stopped_for_a_new_size_is_replaced)
{
    arena_t arena = {0};
    pod_t self = pod_of(&arena, POD("1", "2")), same = pod_of(&arena, POD("1", "1"));
    cr_expect(read_marks(&self, CONTAINER_EXITED, "5", "").replaced);
    cr_expect(!read_marks(&self, CONTAINER_RUNNING, "5", "").replaced);
    cr_expect(!read_marks(&same, CONTAINER_EXITED, "5", "").replaced);
    pod_clear(&self);
    pod_clear(&same);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pod_marks, the_end_that_is_kept_is_that_of_the_last_container_that_ran)
{
    arena_t arena = {0};
    pod_t self = pod_of(&arena, POD("1", "1"));
    pod_add_container(&self, "0", "s", "c", 0)->state = CONTAINER_EXITED;
    pod_add_container(&self, "1", "s", "c", 1)->state = CONTAINER_EXITED;
    pod_add_container(&self, "2", "s", "c", 2)->state = CONTAINER_CREATED;
    pod_drop_container(&self, 2, true, 1000);
    cr_expect_null(self.more.at[0].end);
    pod_drop_container(&self, 1, false, 1000);
    pod_drop_container(&self, 0, false, 1000);
    cr_expect_str_eq(self.more.at[0].end->id, "containerd://1");
    pod_clear(&self);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
