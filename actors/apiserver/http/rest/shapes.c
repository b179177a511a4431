#include "actors/apiserver/http/rest/shapes.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/format/json_writer.h"

const char *shapes_version(const answer_form_t *form) {
    return form->media.is_beta ? META_VERSION "beta1" : META_VERSION;
}

// Kubernetes takes the metadata from its internal form of an object, where the number of
// a DaemonSet's template is no annotation.
const ProtobufCMessage *shapes_metadata(arena_t *arena, const kind_t *k, ProtobufCMessage *obj) {
    if (k == &daemonset_kind)
        object_set_annotation(arena, obj, "deprecated.daemonset.template.generation", NULL);
    return &object_meta_read(obj)->base;
}

void shapes_add_metadata(arena_t *arena, const answer_form_t *form, const kind_t *k,
                         ProtobufCMessage *obj, text_t *out) {
    // Without a template: this runs for each item of a list.
    text_add(out, "{\"kind\":\"PartialObjectMetadata\",\"apiVersion\":\"");
    text_add(out, shapes_version(form));
    text_add(out, "\",\"metadata\":");
    json_write_msg(shapes_metadata(arena, k, obj), out);
    text_addc(out, '}');
}

void shapes_add_columns(const kind_t *k, text_t *out) {
    for (const column_t *c = kind_columns(k); c->name; c++)
        json_addf(out, ",{'name':'%s','type':'%s','format':'%s','description':'%s','priority':%d}",
                  c->name, column_type_name(c->type),
                  streq(c->name, "Name") && k != &scale_kind ? "name" : c->format, c->description,
                  c->priority);
}

// Clients may leave out rows of pods that have ended.
static void add_row_conditions(const Core__Pod *pod, text_t *out) {
    const char *phase = pod->status ? or_empty(pod->status->phase) : "";
    bool is_good = streq(phase, "Succeeded");
    if (!is_good && !streq(phase, "Failed")) return;
    json_addf(out,
              ",'conditions':[{'type':'Completed','status':'True','reason':'%s',"
              "'message':'%s'}]",
              phase, is_good ? "The pod has completed successfully." : "The pod failed.");
}

// A count may have a word in its place, such as "<none>"; or it is a truth, whose words are JSON's.
static bool is_text_cell(column_type_t type, const char *cell) {
    bool is_truth = streq(cell, "true") || streq(cell, "false");
    bool is_word = *cell && *cell != '-' && !(*cell >= '0' && *cell <= '9') && !is_truth;
    return type == COLUMN_TEXT || type == COLUMN_TRUTH || type == COLUMN_DATE ||
           (type == COLUMN_COUNT && is_word);
}

void shapes_add_row(arena_t *arena, const answer_form_t *form, const kind_t *k,
                    ProtobufCMessage *obj, text_t *out) {
    text_add(out, "{\"cells\":[");
    const char *separator = "";
    for (const column_t *c = kind_columns(k); c->name; c++) {
        const char *found = column_cell(arena, c, obj, form->now_wall_ms), *cell = or_empty(found);
        text_add(out, separator);
        if (!found && c->path)
            text_add(out, "null");
        else if (is_text_cell(c->type, cell))
            json_write_string(out, cell, strlen(cell));
        else
            text_add(out, *cell ? cell : "0");
        separator = ",";
    }
    if (k == &ipaddress_kind) // Kubernetes sends their age, and no column for it
        json_addf(out, ",'%s'", cell_age(arena, obj, form->now_wall_ms));
    text_addc(out, ']');
    if (k == &pod_kind) add_row_conditions((const Core__Pod *)obj, out);
    text_add(out, ",\"object\":");
    if (form->include == INCLUDE_NONE)
        text_add(out, "null");
    else if (form->include == INCLUDE_OBJECT)
        json_write_object(k, obj, out);
    else
        shapes_add_metadata(arena, form, k, obj, out);
    text_addc(out, '}');
}

void shapes_begin_table(const answer_form_t *form, const kind_t *k, const char *revision,
                        bool with_columns, text_t *out) {
    json_addf(out,
              "{'kind':'Table','apiVersion':'%s','metadata':{'resourceVersion':'%s'},'"
              "columnDefinitions':",
              shapes_version(form), revision);
    if (with_columns) {
        text_addc(out, '[');
        shapes_add_columns(k, out);
        text_addc(out, ']');
    } else {
        text_add(out, "null");
    }
    text_add(out, ",\"rows\":[");
}
