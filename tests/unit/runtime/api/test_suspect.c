// An object stays set aside while only its status changes.
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/suspect.h"
#include "support/leaks.h"

Test(suspect, only_a_change_outside_the_status_tries_an_object_again)
{
    Meta__ObjectMeta meta = META__OBJECT_META__INIT;
    Core__PodSpec spec = CORE__POD_SPEC__INIT;
    Core__PodStatus status = CORE__POD_STATUS__INIT;
    Core__Pod pod = CORE__POD__INIT;
    pod.metadata = &meta;
    pod.spec = &spec;
    meta.uid = "u";
    meta.resourceversion = "7";
    char line[SUSPECT_LINE_MAX];
    const suspect_t first = suspect_of("kubelet", &pod_kind, &pod.base);
    suspect_print(&first, line);
    suspect_load_list(line);
    cr_expect(suspect_leave_out(first));

    Meta__ObjectMeta later_meta = meta;
    Core__Pod later = pod;
    later.metadata = &later_meta;
    later.status = &status;
    status.phase = "Running";
    later_meta.resourceversion = "8";
    const suspect_t second = suspect_of("kubelet", &pod_kind, &later.base);
    size_t len = 0;
    const suspect_entry_t *entry = suspect_list(&len);
    suspect_note_change(first, second);
    cr_expect(entry->is_active);
    cr_expect(suspect_leave_out(second));

    later_meta.generatename = "changed";
    suspect_note_change(first, second);
    cr_expect_not(entry->is_active);
    cr_expect_not(suspect_leave_out(second));
    spec.hostname = "changed";
    pod.metadata->resourceversion = "9";
    cr_expect_not(suspect_leave_out(suspect_of("kubelet", &pod_kind, &pod.base)));
    suspect_load_list(NULL);
    ASSERT_NO_LEAKS();
}
