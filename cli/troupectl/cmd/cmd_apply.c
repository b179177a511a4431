// apply: the server merges in one step and says what came of it: three ways (last applied, wanted,
// live), or with --server-side by the owners of fields.
#include "cli/troupectl/ctl.h"
#include "troupe/apply.pb-c.h"

static const char *outcome_text(Api__Outcome outcome) {
    switch (outcome) {
    case API__OUTCOME__CREATED: return "created";
    case API__OUTCOME__CONFIGURED: return "configured";
    default: return "unchanged";
    }
}

// What to do about a conflict, in kubectl's words.
static void explain_conflict(const ctl_t *ctl, const failure_t *failure) {
    if (!ctl->o.server_side || failure->err != ERR_CONFLICT) return;
    fputs("Please review the fields above--they currently have other managers. Here\n"
          "are the ways you can resolve this warning:\n"
          "* If you intend to manage all of these fields, please re-run the apply\n"
          "  command with the `--force-conflicts` flag.\n"
          "* If you do not intend to manage all of the fields, please edit your\n"
          "  manifest to remove references to the fields that should keep their\n"
          "  current managers.\n"
          "* You may co-own fields by updating your manifest to match the existing\n"
          "  value; in this case, you'll become the manager if the other manager(s)\n"
          "  stop managing the field (remove it from their configuration).\n"
          "See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts\n",
          stderr);
}

static err_t apply_server_side(ctl_t *ctl, const wanted_t *w, const char *name,
                               ProtobufCMessage **ret_obj, failure_t *failure) {
    Api__Resource resource;
    resource_fill(&resource, w->kind, w->ns, name);
    Apply__Manifest request = {PROTOBUF_C_MESSAGE_INIT(&apply__manifest__descriptor)};
    request.resource = &resource;
    request.json = (ProtobufCBinaryData){w->json.len, (uint8_t *)w->json.at};
    request.field_manager = ctl_manager(ctl);
    request.force = ctl->o.force_conflicts;
    request.dry_run = ctl_is_dry(ctl);
    void *reply;
    err_t err = ctl_ask(ctl, &request.base, &api__reply__descriptor, &reply, failure);
    if (err) return err;
    *ret_obj = ctl_unpack(ctl, w->kind, ((Api__Reply *)reply)->object, failure);
    return *ret_obj ? ERR_OK : failure->err;
}

int cmd_apply(ctl_t *ctl) {
    if (ctl->o.force_conflicts && !ctl->o.server_side)
        return refuse("--force-conflicts only works with --server-side");
    wanteds_t wanteds = {0};
    int worst = manifests_load(ctl, &wanteds) ? 0 : EXIT_FAILED;
    for (size_t i = 0; i < wanteds.len; i++) {
        const wanted_t *w = &wanteds.at[i];
        Api__Reply *reply = NULL;
        ProtobufCMessage *obj;
        failure_t failure;
        const char *name = or_empty(object_meta_read(w->obj)->name);
        err_t err = ctl->o.server_side
                        ? apply_server_side(ctl, w, name, &obj, &failure)
                        : ctl_patch(ctl, w->kind, w->ns, name, API__PATCH__TYPE__APPLY, w->json,
                                    &reply, &obj, &failure);
        if (err) {
            worst = refuse_file_failure(w->file, &failure);
            explain_conflict(ctl, &failure);
            continue;
        }
        const char *done = reply ? outcome_text(reply->outcome) : "serverside-applied";
        if (print_done(ctl, w->kind, obj, done)) worst = EXIT_FAILED;
    }
    vec_done(&wanteds);
    return worst;
}
