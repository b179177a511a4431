// Messages by descriptor: canonical bytes, copies, equality, and what strangers send.
#include "k8s/apps_v1.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/message/fields.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/text.h"
#include "support/leaks.h"
#include "troupe/api.pb-c.h"
#include "troupe/raft.pb-c.h"
#include "troupe/store.pb-c.h"

static Core__Pod *pod_new(arena_t *a) {
    Core__Pod *pod = MSG_NEW(a, Core__Pod, core__pod__descriptor);
    pod->metadata = MSG_NEW(a, Meta__ObjectMeta, meta__object_meta__descriptor);
    pod->metadata->name = "web-0";
    static const char *const KEYS[] = {"tier", "app", "zone"};
    pod->metadata->labels = ARENA_ARRAY(a, Meta__ObjectMeta__LabelsEntry *, 3);
    pod->metadata->n_labels = 3;
    for (size_t i = 0; i < 3; i++) {
        pod->metadata->labels[i] =
            MSG_NEW(a, Meta__ObjectMeta__LabelsEntry, meta__object_meta__labels_entry__descriptor);
        pod->metadata->labels[i]->key = KEYS[i];
        pod->metadata->labels[i]->value = "v";
    }
    pod->spec = MSG_NEW(a, Core__PodSpec, core__pod_spec__descriptor);
    pod->spec->containers = ARENA_ARRAY(a, Core__Container *, 1);
    pod->spec->n_containers = 1;
    Core__Container *c = pod->spec->containers[0] =
        MSG_NEW(a, Core__Container, core__container__descriptor);
    c->name = "c";
    c->image = "nginx";
    pod->spec->has_terminationgraceperiodseconds = true; // a pointer in Go: zero is a value
    return pod;
}

Test(msg, every_row_of_the_side_table_fits_its_descriptor)
{
    for (int i = 0; i < api_types_len(); i++) {
        const api_type_t *t = api_type_at(i);
        cr_assert_eq(api_type_of(t->descriptor), t, "%s", t->descriptor->name);
        for (size_t k = 0; k < t->len; k++) {
            const api_field_t *row = &api_fields(t)[k];
            const ProtobufCMessageDescriptor *d = t->descriptor;
            for (int v = 0; v < 2 && row->via[v]; v++) {
                cr_assert_lt(row->via[v] - 1, (int)d->n_fields);
                d = d->fields[row->via[v] - 1].descriptor;
            }
            cr_assert_lt(row->at, d->n_fields);
            const ProtobufCFieldDescriptor *f = &d->fields[row->at];
            if (f->type == PROTOBUF_C_TYPE_MESSAGE && !(row->flags & API_MAP))
                cr_assert_eq(api_type_at(row->type)->descriptor, f->descriptor, "%s.%s", d->name,
                             f->name);
            if (!strcasecmp(f->name, row->json)) continue;
            cr_assert(has_prefix(d->name, "k8s.io.api") || !*row->json, "%s %s", f->name,
                      row->json);
        }
        for (size_t k = 1; k < t->len; k++)
            cr_assert_lt(strcmp(api_field_sorted(t, k - 1)->json, api_field_sorted(t, k)->json), 0);
        for (size_t k = 0; k < t->len; k++) {
            const api_field_t *row = &api_fields(t)[k];
            cr_assert_eq(api_field_find(t, row->json, row->json_len, k + 1), row);
        }
    }
    ASSERT_NO_LEAKS();
}

// "a,b": the merge keys of a field; NULL: it has none.
static const char *merge_keys(arena_t *a, const ProtobufCMessageDescriptor *d, const char *field) {
    const api_field_t *row = api_field_find(api_type_of(d), field, strlen(field), SIZE_MAX);
    if (!row->merge_keys) return NULL;
    text_t out = {.arena = a};
    for (const char *const *key = row->merge_keys; *key; key++)
        text_addf(&out, "%s%s", out.len ? "," : "", *key);
    return text_str(&out);
}

Test(msg, lists_know_their_merge_keys)
{
    arena_t a = {0};
    cr_expect_str_eq(merge_keys(&a, &core__container__descriptor, "ports"),
                     "containerPort,protocol");
    cr_expect_str_eq(merge_keys(&a, &core__service_spec__descriptor, "ports"), "port,protocol");
    cr_expect_str_eq(merge_keys(&a, &core__pod_spec__descriptor, "containers"), "name");
    cr_expect_null(merge_keys(&a, &core__pod_spec__descriptor, "tolerations"));
    cr_expect_null(merge_keys(&a, &meta__object_meta__descriptor, "finalizers"));
    for (int i = 0; i < api_types_len(); i++) { // each key is a field of the list's items
        const api_type_t *t = api_type_at(i);
        for (size_t f = 0; f < t->len; f++)
            for (const char *const *key = api_fields(t)[f].merge_keys; key && *key; key++)
                cr_expect_not_null(api_field_find(api_type_at(api_fields(t)[f].type), *key,
                                                  strlen(*key), SIZE_MAX),
                                   "%s.%s: %s", t->descriptor->name, api_fields(t)[f].json, *key);
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, packs_the_same_object_to_the_same_bytes)
{
    arena_t a = {0};
    Core__Pod *one = pod_new(&a), *two = pod_new(&a);
    Meta__ObjectMeta__LabelsEntry *first = two->metadata->labels[0];
    two->metadata->labels[0] = two->metadata->labels[2];
    two->metadata->labels[2] = first;
    two->metadata->generatename = "";  // empty is unset
    two->spec->has_hostnetwork = true; // false of a plain bool is unset
    two->status = MSG_NEW(&a, Core__PodStatus, core__pod_status__descriptor); // an empty struct too
    bytes_t x = msg_pack(&a, &one->base), y = msg_pack(&a, &two->base);
    cr_assert(bytes_eq(x, y));
    cr_assert_eq(x.len, msg_packed_size(&one->base));
    cr_assert(msg_equal(&one->base, &two->base));
    two->spec->has_terminationgraceperiodseconds = false;
    cr_assert_not(msg_equal(&one->base, &two->base));
    cr_assert_not(bytes_eq(x, msg_pack(&a, &two->base)));

    Core__Pod *back = msg_unpack_own(&a, &core__pod__descriptor, x);
    cr_assert_str_eq(back->metadata->labels[0]->key, "app");
    cr_assert(msg_equal(&one->base, &back->base));
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, of_a_key_given_twice_the_last_one_stays)
{
    enum { COUNT = 200 };
    arena_t a = {0};
    Core__ConfigMap *map = MSG_NEW(&a, Core__ConfigMap, core__config_map__descriptor);
    map->data = ARENA_ARRAY(&a, Core__ConfigMap__DataEntry *, COUNT);
    map->n_data = COUNT;
    for (int i = 0; i < COUNT; i++) {
        map->data[i] =
            MSG_NEW(&a, Core__ConfigMap__DataEntry, core__config_map__data_entry__descriptor);
        map->data[i]->key = arena_printf(&a, "k%03d", (COUNT - i) % 50);
        map->data[i]->value = arena_printf(&a, "%d", i);
    }
    Core__ConfigMap *back =
        msg_unpack_own(&a, &core__config_map__descriptor, msg_pack(&a, &map->base));
    cr_assert_eq(back->n_data, 50);
    for (int k = 0; k < 50; k++) {
        cr_assert_str_eq(back->data[k]->key, arena_printf(&a, "k%03d", k));
        cr_assert_str_eq(back->data[k]->value, arena_printf(&a, "%d", k ? COUNT - k : 150));
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, a_pointer_to_an_empty_struct_differs_from_none)
{
    arena_t a = {0};
    Core__VolumeSource *v = MSG_NEW(&a, Core__VolumeSource, core__volume_source__descriptor),
                       *none = msg_dup(&a, &v->base);
    v->emptydir =
        MSG_NEW(&a, Core__EmptyDirVolumeSource, core__empty_dir_volume_source__descriptor);
    cr_assert_not(msg_equal(&v->base, &none->base));
    bytes_t packed = msg_pack(&a, &v->base);
    cr_assert_eq(packed.len, 2);
    Core__VolumeSource *back = msg_unpack_own(&a, &core__volume_source__descriptor, packed);
    cr_assert_not_null(back->emptydir);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, a_copy_shares_nothing_with_its_original)
{
    arena_t a = {0}, b = {0};
    Core__Pod *pod = pod_new(&a), *copy = msg_dup(&b, &pod->base);
    cr_assert(msg_equal(&pod->base, &copy->base));
    arena_done(&a);
    cr_assert_str_eq(copy->metadata->labels[1]->key, "app");
    cr_assert_str_eq(copy->spec->containers[0]->image, "nginx");
    arena_done(&b);
    ASSERT_NO_LEAKS();
}

Test(msg, proto3_strings_are_never_null)
{
    arena_t a = {0};
    Api__Resource *r = MSG_NEW(&a, Api__Resource, api__resource__descriptor);
    cr_assert_str_eq(r->namespace_, "");
    r->name = "x";
    Api__Resource *copy = msg_dup(&a, &r->base);
    cr_assert_str_eq(copy->plural, "");
    cr_assert_eq(msg_packed_size(&r->base), 3);
    cr_assert(msg_equal(&r->base, &copy->base));
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, texts_are_found_by_path)
{
    arena_t a = {0};
    Core__Pod *pod = pod_new(&a);
    pod->metadata->labels[1]->key = "app.kubernetes.io/name";
    static const struct {
        const char *path, *text;
    } ROWS[] = {
        {"metadata.name", "web-0"},
        {"metadata.namespace", NULL},
        {"spec.containers[0].image", "nginx"},
        {"spec.containers[1].image", NULL},
        {"spec.containers", NULL},
        {"spec.terminationGracePeriodSeconds", "0"},
        {"metadata.labels.tier", "v"},
        {"metadata.labels['tier']", "v"},
        {"metadata.labels.app.kubernetes.io/name", "v"},
        {"spec.nothing", NULL},
        {"spec.containers[x", NULL},
        {"", NULL},
        {"spec.nodeName", NULL},
    };
    for (size_t i = 0; i < LENGTH_OF(ROWS); i++) {
        const char *text = msg_text_at(&a, &pod->base, ROWS[i].path);
        if (ROWS[i].text)
            cr_expect_str_eq(or_empty(text), ROWS[i].text, "%s", ROWS[i].path);
        else
            cr_expect_null(text, "%s", ROWS[i].path);
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

#define BYTES(text) ((bytes_t){(const uint8_t *)(text), sizeof(text) - 1})

Test(msg, a_stranger_s_bytes_are_looked_at_closely)
{
    static const struct {
        bytes_t packed;
        err_t err;
        const char *why;
    } ROWS[] = {
        {BYTES("\x0a\x03\x0a\x01x"), ERR_OK, ""},
        {BYTES("\x0a\x05\x0a\x03"
               "a\0b"),
         ERR_MALFORMED, "metadata.name: NUL inside a string"},
        {BYTES("\x0a\x04\x0a\x02\xc3\x28"), ERR_MALFORMED,
         "metadata.name: a string that is not UTF-8"},
        {BYTES("\x0a\x04\x0a\x02\xc0\x80"), ERR_MALFORMED,
         "metadata.name: a string that is not UTF-8"},
        {BYTES("\x0a\x7f\x0a\x01x"), ERR_MALFORMED, "metadata: a length beyond the end"},
        {BYTES("\x08\x01"), ERR_MALFORMED, "metadata: wrong wire type"},
        {BYTES("\x0b"), ERR_MALFORMED, "metadata: wrong wire type"},
        {BYTES("\x00\x01"), ERR_MALFORMED, "a tag that is none"},
        {BYTES("\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01"), ERR_MALFORMED,
         "a tag that is none"},
        {BYTES("\xf8\x07\x01"), ERR_OK, ""}, // an unknown number is passed over
        {BYTES("\xfa\x07\x05x"), ERR_MALFORMED, "(unknown field): cut off"},
    };
    arena_t a = {0};
    for (size_t i = 0; i < LENGTH_OF(ROWS); i++) {
        why_t why = {0};
        void *pod = NULL;
        cr_expect_eq(msg_unpack(&a, &core__pod__descriptor, ROWS[i].packed, &pod, &why),
                     ROWS[i].err, "row %zu", i);
        cr_expect_str_eq(why.text, ROWS[i].why, "row %zu", i);
        cr_expect_eq(pod != NULL, ROWS[i].err == ERR_OK);
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, a_view_has_its_bytes_in_what_was_packed)
{
    arena_t a = {0};
    const bytes_t packed = BYTES("\x0a\x03raw");
    const Meta__FieldsV1 *view = msg_unpack_view(&a, &meta__fields_v1__descriptor, packed);
    cr_assert_not_null(view);
    cr_expect_eq(view->raw.len, 3);
    cr_expect_eq(view->raw.data, packed.at + 2);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

// What comes out of `packed` is what protobuf-c makes of it.
static void unpacks_as_protobuf_c(const ProtobufCMessageDescriptor *type, bytes_t packed) {
    arena_t a = {0};
    ProtobufCMessage *theirs = protobuf_c_message_unpack(type, NULL, packed.len, packed.at);
    ProtobufCMessage *ours = msg_unpack_own(&a, type, packed);
    const ProtobufCMessage *view = msg_unpack_view(&a, type, packed);
    cr_assert(theirs && ours && view, "%s", type->name);
    cr_assert(msg_equal(theirs, ours) && msg_equal(theirs, view), "%s", type->name);
    size_t len = protobuf_c_message_get_packed_size(theirs);
    uint8_t *again = arena_alloc(&a, len + 1), *own = arena_alloc(&a, len + 1);
    cr_assert_eq(protobuf_c_message_get_packed_size(ours), len, "%s", type->name);
    protobuf_c_message_pack(theirs, again);
    protobuf_c_message_pack(ours, own);
    cr_assert_eq(memcmp(own, again, len), 0, "%s", type->name);
    protobuf_c_message_free_unpacked(theirs, NULL);
    arena_done(&a);
}

Test(msg, unpacking_gives_what_protobuf_c_gives)
{
    static const struct {
        const ProtobufCMessageDescriptor *type;
        bytes_t packed;
    } ROWS[] = {
        {&core__pod__descriptor, BYTES("")},
        {&core__pod__descriptor, BYTES("\x0a\x06\x0a\x01x\x1a\x01y")},
        // numbers out of order, a negative one, the last of two stays
        {&core__pod_spec__descriptor, BYTES("\x58\x01\x20\x1e\x20\xf6\xff\xff\xff\xff\xff\xff\xff"
                                            "\xff\x01\x12\x03\x0a\x01"
                                            "c\x12\x03\x0a\x01"
                                            "d\x12\x03\x0a\x01"
                                            "e")},
        // packed and not packed, one behind the other
        {&raftpb__disk_state__descriptor,
         BYTES("\x08\x01\x3a\x03\x01\x80\x01\x38\x07\x3a\x00\x3a\x01\x09")},
        // one of several: the last one given stays
        {&store__op__descriptor, BYTES("\x0a\x03\x0a\x01k\x12\x06\x0a\x01k\x12\x01v")},
    };
    for (size_t i = 0; i < LENGTH_OF(ROWS); i++)
        unpacks_as_protobuf_c(ROWS[i].type, ROWS[i].packed);
    arena_t a = {0};
    Core__Pod *pod = pod_new(&a);
    unpacks_as_protobuf_c(&core__pod__descriptor, msg_pack(&a, &pod->base));
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, a_message_given_twice_is_both_together)
{
    arena_t a = {0};
    Core__Pod *pod = msg_unpack_own(&a, &core__pod__descriptor,
                                    BYTES("\x0a\x11\x0a\x01x\x5a\x05\x0a\x01"
                                          "b\x12\x00\x5a\x05\x0a\x01"
                                          "b\x12\x00\x0a\x0a\x1a\x01n\x5a\x05\x0a\x01"
                                          "a\x12\x00"));
    cr_assert_not_null(pod);
    cr_assert_str_eq(pod->metadata->name, "x");
    cr_assert_str_eq(pod->metadata->namespace_, "n");
    cr_assert_eq(pod->metadata->n_labels, 2);
    cr_assert_str_eq(pod->metadata->labels[0]->key, "a");
    cr_assert_str_eq(pod->metadata->labels[1]->key, "b");
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, a_pod_with_as_many_volumes_and_containers_as_a_node_takes_is_unpacked)
{
    arena_t a = {};
    Core__PodSpec *spec = msg_new(&a, &core__pod_spec__descriptor);
    spec->volumes = ARENA_ARRAY(&a, Core__Volume *, 2000);
    spec->containers = ARENA_ARRAY(&a, Core__Container *, 1000);
    while (spec->n_volumes < 2000) {
        Core__Volume *volume = msg_new(&a, &core__volume__descriptor);
        volume->name = arena_printf(&a, "%zx", spec->n_volumes);
        volume->volumesource = msg_new(&a, &core__volume_source__descriptor);
        volume->volumesource->emptydir = msg_new(&a, &core__empty_dir_volume_source__descriptor);
        spec->volumes[spec->n_volumes++] = volume;
    }
    while (spec->n_containers < 1000) {
        Core__Container *c = msg_new(&a, &core__container__descriptor);
        c->name = arena_printf(&a, "%zx", spec->n_containers);
        c->image = "i";
        spec->containers[spec->n_containers++] = c;
    }
    void *ret;
    why_t why = {};
    cr_expect_eq(msg_unpack(&a, spec->base.descriptor, msg_pack(&a, &spec->base), &ret, &why),
                 ERR_OK, "%s", why.text);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, many_tiny_elements_do_not_blow_up_memory)
{
    // Empty containers: 2 bytes each on the wire, some 250 in memory.
    enum { COUNT = 60000 };
    arena_t a = {0};
    uint8_t *spec = mem_new(2 * COUNT + 8);
    for (size_t i = 0; i < COUNT; i++) spec[2 * i] = 0x12, spec[2 * i + 1] = 0;
    void *ret;
    why_t why;
    cr_assert_eq(msg_unpack(&a, &core__pod_spec__descriptor, (bytes_t){spec, 2 * COUNT}, &ret,
                            &why),
                 ERR_TOO_LARGE);
    cr_assert_lt(a.used, (size_t)2 * COUNT * (MSG_ARENA_FACTOR_MAX + 1) + (1 << 20));
    free(spec);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, a_client_s_time_of_zeros_is_none)
{
    arena_t a = {0};
    why_t why = {0};
    void *pod = NULL;
    // metadata.creationTimestamp as Go clients write an unset time, and the first second
    cr_assert_eq(msg_unpack(&a, &core__pod__descriptor, BYTES("\x0a\x06\x42\x04\x08\x00\x10\x00"),
                            &pod, &why),
                 ERR_OK);
    cr_assert_null(((Core__Pod *)pod)->metadata->creationtimestamp);
    cr_assert_eq(msg_unpack(&a, &core__pod__descriptor, BYTES("\x0a\x06\x42\x04\x08\x01\x10\x00"),
                            &pod, &why),
                 ERR_OK);
    cr_assert_eq(((Core__Pod *)pod)->metadata->creationtimestamp->seconds, 1);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(msg, a_time_without_nanoseconds_has_0)
{
    arena_t a = {0};
    Meta__Time *made = time_new(&a, 1000), *read = time_new(&a, 1000);
    read->has_nanos = true; // as JSON and Go clients give it
    cr_assert(msg_equal(&made->base, &read->base));
    Meta__Time *epoch = time_new(&a, 0), *none = MSG_NEW(&a, Meta__Time, meta__time__descriptor);
    cr_assert(!msg_equal(&epoch->base, &none->base));
    arena_done(&a);
    ASSERT_NO_LEAKS();
}
