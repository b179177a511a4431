// Server-side apply and the owners of fields: stories of one object, step by step, with what an API
// server of Kubernetes answered to the same steps.
#include "runtime/api/apply/managed.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom.h"
#include "runtime/api/patch/patch.h"
#include "runtime/format/json_writer.h"
#include "support/leaks.h"

typedef struct {
    const char *manager; // "a"; "a!": forced; "": an actor of Troupe, which is no manager
    bool applies;        // else: a merge patch, or a creation where nothing is
    const char *sent;
    const char *owners; // "a Apply {…}", joined by "; ", or the refusal
    const char *holds;  // part of the object's JSON; NULL: not looked at
} managed_step_t;

static const char *quoted(arena_t *a, const char *text, char from, char to) {
    char *out = arena_strdup(a, text);
    for (char *c = out; *c; c++)
        if (*c == from) *c = to;
    return out;
}

static const char *owners_of(arena_t *a, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    text_t out = {.arena = a};
    for (size_t i = 0; i < meta->n_managedfields; i++) {
        const Meta__ManagedFieldsEntry *e = meta->managedfields[i];
        text_addf(&out, "%s%s %s%s%s ", i ? "; " : "", e->manager, e->operation,
                  is_empty(e->subresource) ? "" : "/", or_empty(e->subresource));
        text_addn(&out, e->fieldsv1->raw.data, e->fieldsv1->raw.len);
    }
    return quoted(a, text_str(&out), '"', '\'');
}

static const char *run_step(arena_t *a, const kind_t *k, const managed_step_t *step, int64_t now_ms,
                            ProtobufCMessage **obj) {
    char *manager = arena_strdup(a, step->manager);
    bool forces = has_suffix(manager, "!");
    if (forces) manager[strlen(manager) - 1] = 0;
    field_writer_t writer = {k, manager, "", now_ms};
    const char *json = quoted(a, step->sent, '\'', '"');
    ProtobufCMessage *made = NULL;
    why_t why = {0};
    if (step->applies) {
        node_t *tree = NULL;
        cr_assert_eq(node_parse_json(a, json, strlen(json), SIZE_MAX, &tree, &why), ERR_OK);
        node_put(a, tree, "apiVersion", node_str(a, kind_api_version(a, k)));
        node_put(a, tree, "kind", node_str(a, k->name));
        Meta__Status *status = managed_apply(a, &writer, forces, *obj, tree, &made);
        if (status) return quoted(a, status->message, '"', '\'');
    } else {
        const ProtobufCMessage *base = *obj ? *obj : msg_new(a, k->type);
        if (patch_merge(a, k, base, bytes_of_str(json), PATCH_WORDS_WITH_FIELD, &made, &why))
            return arena_strdup(a, why.text);
        if (*manager) managed_update(a, &writer, *obj, made);
    }
    *obj = made;
    return owners_of(a, made);
}

static void check_step(arena_t *a, const kind_t *k, const managed_step_t *step, size_t i,
                       ProtobufCMessage **obj) {
    const char *got = run_step(a, k, step, (int64_t)(i + 1) * 1000, obj);
    cr_expect_str_eq(got, step->owners, "step %zu: %s", i, got);
    if (!step->holds) return;
    text_t json = {.arena = a};
    json_write_object(k, *obj, &json);
    const char *all = quoted(a, text_str(&json), '"', '\'');
    cr_expect(strstr(all, step->holds), "step %zu: %s", i, all);
}

static void tell(const kind_t *k, const managed_step_t *steps, size_t len) {
    arena_t a = {0};
    ProtobufCMessage *obj = NULL;
    for (size_t i = 0; i < len; i++) check_step(&a, k, &steps[i], i, &obj);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}
#define TELL(k, steps) tell((k), (steps), LENGTH_OF(steps))

Test(managed, shares_takes_and_gives_up_fields)
{
    static const managed_step_t steps[] = {
        {"a", true, "{'data':{'a':'1','b':'2'}}", "a Apply {'f:data':{'f:a':{},'f:b':{}}}", NULL},
        {"a", true, "{'data':{'a':'1'}}", "a Apply {'f:data':{'f:a':{}}}", "'data':{'a':'1'}"},
        {"b", true, "{'data':{'a':'1','c':'3'}}",
         "a Apply {'f:data':{'f:a':{}}}; b Apply {'f:data':{'f:a':{},'f:c':{}}}", NULL},
        {"b", true, "{'data':{'a':'9'}}",
         "Apply failed with 1 conflict: conflict with 'a': .data.a", NULL},
        {"b!", true, "{'data':{'a':'9'}}", "b Apply {'f:data':{'f:a':{}}}", "'data':{'a':'9'}"},
        {"b", true, "{}", "", "'metadata':{}}"},
        {"a", true, "{'data':{'a':'1'}}", "a Apply {'f:data':{'f:a':{}}}", NULL},
        {"u", false, "{'data':{'a':'2','u':'1'}}", "u Update {'f:data':{'f:a':{},'f:u':{}}}", NULL},
        {"a", true, "{'data':{'a':'1'}}",
         "Apply failed with 1 conflict: conflict with 'u' using v1: .data.a", NULL},
        {"a", true, "{'data':{'a':'2'}}",
         "a Apply {'f:data':{'f:a':{}}}; u Update {'f:data':{'f:a':{},'f:u':{}}}", NULL},
        {"a!", true, "{'data':{'a':'1'}}",
         "a Apply {'f:data':{'f:a':{}}}; u Update {'f:data':{'f:u':{}}}", "'a':'1','u':'1'"},
        {"u", false, "{'data':null}", "", NULL},
        {"u", false, "{'data':{'z':'1'},'metadata':{'managedFields':[{}]}}", "", NULL},
        {"u", false, "{'data':{'y':'1'}}", "", NULL},
        {"c", true, "{'data':{'z':'5'}}",
         "Apply failed with 1 conflict: conflict with 'before-first-apply' using v1: .data.z",
         NULL},
    };
    TELL(&configmap_kind, steps);
}

// An update reads only those managers that have a field below the ones that it changes.
Test(managed, keeps_the_managers_of_other_parts_and_takes_from_those_of_the_same)
{
#define A "a Apply {'f:data':{'f:a':{}}}"
#define L "l Apply {'f:metadata':{'f:labels':{'f:l':{}}}}"
    static const managed_step_t steps[] = {
        {"a", true, "{'data':{'a':'1'}}", A, NULL},
        {"l", true, "{'metadata':{'labels':{'l':'1'}}}", A "; " L, NULL},
        {"u", false, "{'immutable':false}", A "; " L "; u Update {'f:immutable':{}}", NULL},
        {"u", false, "{'data':{'a':'2'}}", L "; u Update {'f:data':{'f:a':{}},'f:immutable':{}}",
         NULL},
        {"v", false, "{'metadata':{'labels':null},'immutable':null}",
         "u Update {'f:data':{'f:a':{}}}", NULL},
    };
    TELL(&configmap_kind, steps);
#undef A
#undef L
}

Test(managed, knows_items_by_their_keys)
{
    static const managed_step_t steps[] = {
        {"a", true, "{'spec':{'clusterIP':'None','ports':[{'port':80}]}}",
         "a Apply {'f:spec':{'f:clusterIP':{},'f:ports':{'k:{\\'port\\':80,\\'protocol\\':\\'TCP\\'"
         "}':{'.':{},'f:port':{}}}}}",
         NULL},
        {"b", true, "{'spec':{'ports':[{'port':80,'protocol':'UDP','name':'u'}]}}",
         "a Apply {'f:spec':{'f:clusterIP':{},'f:ports':{'k:{\\'port\\':80,\\'protocol\\':\\'TCP\\'"
         "}':{'.':{},'f:port':{}}}}}; b Apply {'f:spec':{'f:ports':{'k:{\\'port\\':80,"
         "\\'protocol\\':\\'UDP\\'}':{'.':{},'f:name':{},'f:port':{},'f:protocol':{}}}}}",
         NULL},
        {"a", true, "{'metadata':{'finalizers':['x/a']}}",
         "b Apply {'f:spec':{'f:ports':{'k:{\\'port\\':80,\\'protocol\\':\\'UDP\\'}':{'.':{},"
         "'f:name':{},'f:port':{},'f:protocol':{}}}}}; a Apply {'f:metadata':{'f:finalizers':{"
         "'v:\\'x/a\\'':{}}}}",
         "'ports':[{'name':'u','protocol':'UDP','port':80,"},
        {"c", true, "{'spec':{'ports':[{'port':1},{'port':1}]}}",
         "failed to create typed patch object (/; /v1, Kind=Service): .spec.ports: duplicate "
         "entries for key [port=1,protocol='TCP']",
         NULL},
        {"c", true, "{'spec':{'type':1},'none':{}}",
         "failed to create typed patch object (/; /v1, Kind=Service): errors:\n  .spec.type: "
         "expected string, got &value.valueUnstructured{Value:1}\n  .none: field not declared in "
         "schema",
         NULL},
    };
    TELL(&service_kind, steps);
}

Test(managed, knows_an_item_without_its_optional_key)
{
#define DEVICE "'driver':'d','pool':'p','device':'x'"
#define OWNS(keys, more)                                                                     \
    "Apply "                                                                                 \
    "{'f:status':{'f:devices':{'k:{\\'device\\':\\'x\\',\\'driver\\':\\'d\\',\\'pool\\':\\'" \
    "p\\'" keys "}':{'.':{},'f:device':{},'f:driver':{},'f:pool':{}" more "}}}}"
    // With a status of its own, the kind would give no owner to what these steps send.
    kind_t claim = resourceclaim_kind;
    claim.strategy &= ~STRATEGY_HAS_STATUS;
    static const managed_step_t steps[] = {
        {"a", true, "{'status':{'devices':[{" DEVICE "}]}}", "a " OWNS("", "")},
        {"b", true, "{'status':{'devices':[{" DEVICE ",'shareID':'s'}]}}",
         "a " OWNS("", "") "; b " OWNS(",\\'shareID\\':\\'s\\'", ",'f:shareID':{}")},
        {"b", true, "{}", "a " OWNS("", ""), "'device':'x'"},
        {"a", true, "{}", "", "'status':{}"},
    };
    TELL(&claim, steps);
#undef DEVICE
#undef OWNS
}

Test(managed, applies_a_map_of_lists)
{
    static const managed_step_t steps[] = {
        {"a", true, "{'spec':{'extra':{'k':['v']}}}", "", "'extra':{'k':['v']}"},
    };
    TELL(&certificatesigningrequest_kind, steps);
}

Test(managed, does_not_merge_items_that_share_only_their_position)
{
#define OWNS(manager, name)                                             \
    manager " Apply {'f:spec':{'f:containers':{'k:{\\'name\\':\\'" name \
            "\\'}':{'.':{},'f:name':{}}}}}"
    static const managed_step_t steps[] = {
        {"a", true, "{'spec':{'containers':[{'name':'x'}]}}", OWNS("a", "x"), NULL},
        {"b", true, "{'spec':{'containers':[{'name':'y'}]}}", OWNS("a", "x") "; " OWNS("b", "y"),
         "{'name':'x','resources':{}},{'name':'y'"},
    };
#undef OWNS
    TELL(&pod_kind, steps);
}

Test(managed, owns_what_a_client_created)
{
    static const managed_step_t steps[] = {
        {"m", false,
         "{'metadata':{'name':'d','labels':{'x':'y'}},'spec':{'replicas':2,'selector':{"
         "'matchLabels':{'a':'b'}},'template':{'metadata':{'labels':{'a':'b'}},'spec':{"
         "'containers':[{'name':'a','image':'b'}]}}}}",
         "m Update {'f:metadata':{'f:labels':{'.':{},'f:x':{}}},'f:spec':{'f:replicas':{},"
         "'f:selector':{},'f:template':{'f:metadata':{'f:labels':{'.':{},'f:a':{}}},'f:spec':{"
         "'f:containers':{'k:{\\'name\\':\\'a\\'}':{'.':{},'f:image':{},'f:name':{},"
         "'f:resources':{}}}}}}}",
         NULL},
        {"a", true,
         "{'spec':{'template':{'spec':{'containers':[{'name':'side','image':'s'},{'name':'a'}]}}}}",
         "a Apply {'f:spec':{'f:template':{'f:spec':{'f:containers':{'k:{\\'name\\':\\'a\\'}':{"
         "'.':{},'f:name':{}},'k:{\\'name\\':\\'side\\'}':{'.':{},'f:image':{},'f:name':{}}}}}}}; "
         "m Update {'f:metadata':{'f:labels':{'.':{},'f:x':{}}},'f:spec':{'f:replicas':{},"
         "'f:selector':{},'f:template':{'f:metadata':{'f:labels':{'.':{},'f:a':{}}},'f:spec':{"
         "'f:containers':{'k:{\\'name\\':\\'a\\'}':{'.':{},'f:image':{},'f:name':{},"
         "'f:resources':{}}}}}}}",
         "'containers':[{'name':'side','image':'s','resources':{}},{'name':'a','image':'b'"},
    };
    TELL(&deployment_kind, steps);
}

// [] is a value, where a list must be there; what was left out is none.
Test(managed, owns_an_empty_list)
{
    static const managed_step_t limits[] = {
        {"m", false, "{'metadata':{'name':'l'},'spec':{'limits':[]}}",
         "m Update {'f:spec':{'f:limits':{}}}", "'spec':{'limits':null}"},
        {"u", false, "{'metadata':{'labels':{'x':'y'}}}",
         "m Update {'f:spec':{'f:limits':{}}}; u Update {'f:metadata':{'f:labels':{'.':{},'f:x':{}"
         "}}}",
         NULL},
    };
    static const managed_step_t slice[] = {
        {"m", false, "{'metadata':{'name':'s'},'addressType':'IPv4'}",
         "m Update {'f:addressType':{},'f:endpoints':{}}", "'ports':null"},
    };
    TELL(&limitrange_kind, limits);
    TELL(&endpointslice_kind, slice);
}

// What controllers wrote has no owner. It stays when the only manager gives up its own fields.
Test(managed, leaves_what_is_not_its_own)
{
    static const managed_step_t deployment[] = {
        {"a", true, "{'metadata':{'name':'d','labels':{'x':'1'},'annotations':{'y':'1'}}}",
         "a Apply {'f:metadata':{'f:annotations':{'f:y':{}},'f:labels':{'f:x':{}}}}", NULL},
        {"", false, "{'metadata':{'annotations':{'revision':'1'},'uid':'u','finalizers':['f']}}",
         "a Apply {'f:metadata':{'f:annotations':{'f:y':{}},'f:labels':{'f:x':{}}}}", NULL},
        {"a", true, "{'metadata':{'name':'d'}}", "",
         "'metadata':{'name':'d','uid':'u','annotations':{'revision':'1'},"
         "'finalizers':['f']}"},
    };
    static const managed_step_t node[] = {
        {"a", true, "{'metadata':{'name':'n'},'spec':{'unschedulable':true}}",
         "a Apply {'f:spec':{'f:unschedulable':{}}}", NULL},
        {"", false, "{'spec':{'taints':[{'key':'k','effect':'NoSchedule'}]}}",
         "a Apply {'f:spec':{'f:unschedulable':{}}}", NULL},
        {"a", true, "{'metadata':{'name':'n'}}", "",
         "'spec':{'taints':[{'key':'k','effect':'NoSchedule'}]}"},
    };
    TELL(&deployment_kind, deployment);
    TELL(&node_kind, node);
}

Test(managed, keeps_ten_updaters)
{
    arena_t a = {0};
    ProtobufCMessage *obj = NULL;
    const char *owners = "";
    for (int i = 0; i < 13; i++) {
        managed_step_t step = {arena_printf(&a, "m%02d", i), false,
                               arena_printf(&a, "{'data':{'k%02d':'1'}}", i), NULL, NULL};
        owners = run_step(&a, &configmap_kind, &step, (i + 1) * 1000, &obj);
    }
    cr_expect_eq(object_meta_read(obj)->n_managedfields, 10);
    cr_expect(has_prefix(owners, "ancient-changes Update {'f:data':{'.':{},'f:k00':{},'f:k01':{},"
                                 "'f:k02':{},'f:k03':{}}}; m04 Update"),
              "%s", owners);
    arena_done(&a);
}

// A write that makes the present state again has nothing new but a time.
Test(managed, compares_managers_without_their_times)
{
    arena_t a = {0};
    ProtobufCMessage *one = NULL, *two = NULL;
    static const managed_step_t step = {"a", true, "{'data':{'a':'1'}}", NULL, NULL};
    run_step(&a, &configmap_kind, &step, 1000, &one);
    run_step(&a, &configmap_kind, &step, 9000, &two);
    cr_expect(!msg_equal(one, two));
    cr_expect(managed_equal(object_meta_read(one), object_meta_read(two)));
    arena_done(&a);
}

// One kind has the same value under another name in each version.
Test(managed, gives_up_what_was_changed_in_another_version)
{
    const kind_t *v2 = kind_find("autoscaling", "v2", "HorizontalPodAutoscaler"),
                 *v1 = kind_find("autoscaling", "v1", "HorizontalPodAutoscaler");
    static const managed_step_t made = {
        "a", false,
        "{'spec':{'maxReplicas':5,'metrics':[{'type':'Resource','resource':"
        "{'name':'cpu','target':{'type':'Utilization','averageUtilization':"
        "60}}}]}}",
        NULL, NULL};
    static const managed_step_t changed = {"b", false,
                                           "{'spec':{'targetCPUUtilizationPercentage':70}}", NULL,
                                           NULL};
    arena_t a = {0};
    ProtobufCMessage *obj = NULL;
    cr_expect_str_eq(run_step(&a, v2, &made, 1000, &obj),
                     "a Update {'f:spec':{'f:maxReplicas':{},'f:metrics':{}}}");
    obj = v1->from_stored(&a, obj);
    cr_expect_str_eq(run_step(&a, v1, &changed, 2000, &obj),
                     "a Update {'f:spec':{'f:maxReplicas':{}}}; "
                     "b Update {'f:spec':{'f:targetCPUUtilizationPercentage':{}}}");
    arena_done(&a);
}

// A step in its own version of the kind, or with its own schema.
typedef struct {
    const kind_t *kind;
    managed_step_t step;
} versioned_step_t;

static void tell_in_versions(const versioned_step_t *steps, size_t len) {
    arena_t a = {0};
    ProtobufCMessage *obj = NULL;
    for (size_t i = 0; i < len; i++) {
        const kind_t *k = steps[i].kind;
        if (obj && k->from_stored) obj = k->from_stored(&a, obj);
        check_step(&a, k, &steps[i].step, i, &obj);
        if (k->to_stored) obj = k->to_stored(&a, obj);
    }
    arena_done(&a);
}

#define CPU_60                                                         \
    "'metrics':[{'type':'Resource','resource':{'name':'cpu','target':" \
    "{'type':'Utilization','averageUtilization':60}}}]"

Test(managed, knows_who_applies_in_another_version)
{
    const kind_t *v2 = kind_find("autoscaling", "v2", "HorizontalPodAutoscaler"),
                 *v1 = kind_find("autoscaling", "v1", "HorizontalPodAutoscaler");
    const versioned_step_t steps[] = {
        {v1,
         {"a", true, "{'spec':{'minReplicas':2,'maxReplicas':5}}",
          "a Apply {'f:spec':{'f:maxReplicas':{},'f:minReplicas':{}}}"}},
        {v2,
         {"a", true, "{'spec':{'maxReplicas':6}}", "a Apply {'f:spec':{'f:maxReplicas':{}}}",
          "'name':''},'maxReplicas':6"}},
        {v2,
         {"a", true, "{'spec':{'maxReplicas':6}}", "a Apply {'f:spec':{'f:maxReplicas':{}}}",
          "'operation':'Apply','apiVersion':'autoscaling/v2'"}},
    };
    tell_in_versions(steps, LENGTH_OF(steps));
}

Test(managed, keeps_what_another_manager_owns_under_another_name)
{
#define B "b Apply {'f:spec':{'f:targetCPUUtilizationPercentage':{}}}"
    const kind_t *v2 = kind_find("autoscaling", "v2", "HorizontalPodAutoscaler"),
                 *v1 = kind_find("autoscaling", "v1", "HorizontalPodAutoscaler");
    const versioned_step_t steps[] = {
        {v2, {"a", true, "{'spec':{" CPU_60 "}}", "a Apply {'f:spec':{'f:metrics':{}}}"}},
        {v1,
         {"b", true, "{'spec':{'targetCPUUtilizationPercentage':60}}",
          B "; a Apply {'f:spec':{'f:metrics':{}}}"}},
        {v2, {"a", true, "{}", B, "'averageUtilization':60"}},
    };
    tell_in_versions(steps, LENGTH_OF(steps));
#undef B
}

Test(managed, joins_the_entries_that_earlier_releases_kept_for_each_version)
{
#define ENTRY(version, key)                                                                  \
    "{'manager':'a','operation':'Apply','apiVersion':'" version "','fieldsType':'FieldsV1'," \
    "'fieldsV1':{'f:data':{'f:" key "':{}}}}"
    static const managed_step_t steps[] = {
        {"", false,
         "{'data':{'x':'1','y':'1'},'metadata':{'managedFields':[" ENTRY("v0", "x") "," ENTRY(
             "v1", "y") "]}}",
         "a Apply {'f:data':{'f:x':{}}}; a Apply {'f:data':{'f:y':{}}}"},
        {"a", true, "{'data':{'z':'1'}}", "a Apply {'f:data':{'f:z':{}}}", "'data':{'z':'1'}"},
    };
    TELL(&configmap_kind, steps);
    static const managed_step_t renamed[] = {
        {"", false,
         "{'data':{'x':'1','y':'1'},'metadata':{'managedFields':[" ENTRY("v1", "x") "," ENTRY(
             "v1", "y") "]}}",
         "a Apply {'f:data':{'f:x':{}}}; a Apply {'f:data':{'f:y':{}}}"},
        {"a", true, "{'data':{'z':'1'}}", "a Apply {'f:data':{'f:z':{}}}",
         "'data':{'x':'1','z':'1'}"},
    };
    TELL(&configmap_kind, renamed); // the last of equal entries counts
#undef ENTRY
}

static void make_widget(arena_t *a, const char *map_type, custom_kind_t *ret_kind) {
    Api__Kind d = API__KIND__INIT;
    d.group = "example.com";
    d.version = "v1";
    d.kind = "Widget";
    d.plural = "widgets";
    d.schema =
        json_printf(a,
                    "{'type':'object','properties':{'m':{'type':'object',"
                    "'additionalProperties':{'type':'string'},'x-kubernetes-map-type':'%s'}}}",
                    map_type);
    why_t why = {0};
    cr_assert_eq(custom_kind(a, &d, ret_kind, &why), ERR_OK, "%s", why.text);
}

Test(managed, follows_a_map_that_becomes_atomic_and_granular_again)
{
    arena_t a = {0};
    custom_kind_t granular, atomic;
    make_widget(&a, "granular", &granular);
    make_widget(&a, "atomic", &atomic);
    const versioned_step_t steps[] = {
        {&granular.row, {"a", true, "{'m':{'x':'1'}}", "a Apply {'f:m':{'f:x':{}}}"}},
        {&atomic.row,
         {"b", true, "{'m':{'y':'1'}}", "Apply failed with 1 conflict: conflict with 'a': .m"}},
        {&atomic.row, {"u", false, "{'m':{'y':'1'}}", "u Update {'f:m':{}}"}},
        {&atomic.row, {"b!", true, "{'m':{'z':'1'}}", "b Apply {'f:m':{}}", "'m':{'z':'1'}"}},
        {&granular.row, {"b", true, "{}", "", "'kind':'Widget','metadata'"}},
    };
    tell_in_versions(steps, LENGTH_OF(steps));
    custom_kind_done(&granular);
    custom_kind_done(&atomic);
    arena_done(&a);
}

Test(managed, keeps_a_custom_map_that_is_applied_empty)
{
    static const managed_step_t steps[] = {
        {"a", true, "{'m':{'x':'1'}}", "a Apply {'f:m':{'f:x':{}}}"},
        {"a", true, "{'m':{}}", "a Apply {'f:m':{}}", "'m':{}"},
        {"a", true, "{}", "", "'kind':'Widget','metadata'"},
    };
    CLEANUP(arena_done) arena_t a = {0};
    custom_kind_t widget;
    make_widget(&a, "granular", &widget);
    TELL(&widget.row, steps);
    custom_kind_done(&widget);
}

// A documented limit: in Kubernetes the autoscaler is a manager, so its field would stay.
Test(managed, drops_a_custom_field_with_what_an_actor_wrote_into_it)
{
    static const managed_step_t steps[] = {
        {"a", true, "{'m':{'x':'1'}}", "a Apply {'f:m':{'f:x':{}}}"},
        {"", false, "{'m':{'y':'1'}}", "a Apply {'f:m':{'f:x':{}}}"},
        {"a", true, "{'m':{'z':'1'}}", "a Apply {'f:m':{'f:z':{}}}", "'m':{'y':'1','z':'1'}"},
        {"a", true, "{}", "", "'kind':'Widget','metadata'"},
    };
    arena_t a = {0};
    custom_kind_t widget;
    make_widget(&a, "granular", &widget);
    TELL(&widget.row, steps);
    custom_kind_done(&widget);
    arena_done(&a);
}

Test(managed, names_the_managers_of_a_conflict_in_the_order_of_their_names)
{
    static const managed_step_t steps[] = {
        {"z", true, "{'data':{'x':'1'}}", "z Apply {'f:data':{'f:x':{}}}"},
        {"u", false, "{'data':{'y':'1'}}",
         "z Apply {'f:data':{'f:x':{}}}; u Update {'f:data':{'f:y':{}}}"},
        {"a", true, "{'data':{'x':'2','y':'2'}}",
         "Apply failed with 2 conflicts: conflicts with 'u' using v1:\n- .data.y\n"
         "conflicts with 'z':\n- .data.x"},
    };
    TELL(&configmap_kind, steps);
}

Test(managed, finds_changes_without_changing_the_objects)
{
    static const managed_step_t steps[] = {
        {"a", false, "{'data':{'k':'AAAA'},'type':'t','metadata':{'labels':{'x':'1'}}}", NULL,
         NULL},
        {"b", false, "{'metadata':{'annotations':{'y':'2'}}}", NULL, NULL}};
    arena_t a = {0};
    ProtobufCMessage *obj = NULL;
    run_step(&a, &secret_kind, &steps[0], 1000, &obj);
    cr_expect_str_eq(
        run_step(&a, &secret_kind, &steps[1], 2000, &obj),
        "a Update "
        "{'f:data':{'.':{},'f:k':{}},'f:metadata':{'f:labels':{'.':{},'f:x':{}}},'f:type':{}}; "
        "b Update {'f:metadata':{'f:annotations':{'.':{},'f:y':{}}}}");
    text_t json = {.arena = &a};
    json_write_object(&secret_kind, obj, &json);
    cr_expect(strstr(json.at, "\"labels\":{\"x\":\"1\"}") &&
                  strstr(json.at, "\"data\":{\"k\":\"AAAA\"},\"type\":\"t\""),
              "%s", json.at);
    arena_done(&a);
}
