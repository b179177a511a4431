// set image: the images of containers, by the containers' names.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/objects/patch_diff.h"
#include "cli/troupectl/objects/workload.h"

typedef struct {
    const char *container, *image; // container "*": all of them
} image_t;
typedef VEC(image_t) images_t;

// Takes CONTAINER=IMAGE out of the words; the others name the objects.
static void take_images(ctl_t *ctl, images_t *images) {
    size_t kept = 0;
    for (size_t i = 0; i < ctl->words.len; i++) {
        const char *word = ctl->words.at[i], *equals = strchr(word, '=');
        if (equals)
            vec_push(images, ((image_t){arena_strndup(&ctl->arena, word, (size_t)(equals - word)),
                                        equals + 1}));
        else
            ctl->words.at[kept++] = word;
    }
    ctl->words.len = kept;
}

static size_t set_in(Core__Container **containers, size_t len, const image_t *image) {
    size_t count = 0;
    for (size_t i = 0; i < len; i++) {
        if (!streq(image->container, "*") && !streq(image->container, containers[i]->name))
            continue;
        containers[i]->image = image->image;
        count++;
    }
    return count;
}

static int set_images(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj, void *arg) {
    const images_t *images = arg;
    ProtobufCMessage *changed = msg_dup(&ctl->arena, obj), *made;
    Core__PodSpec *spec = workload_pod_spec(changed);
    if (!spec)
        return refuse("%s has no containers whose image could be set",
                      object_ref(ctl, t->kind, t->name));
    int code = 0;
    for (size_t i = 0; i < images->len; i++) {
        const image_t *image = &images->at[i];
        size_t count = set_in(spec->initcontainers, spec->n_initcontainers, image);
        count += set_in(spec->containers, spec->n_containers, image);
        if (!count) code = refuse("unable to find container named \"%s\"", image->container);
    }
    if (code) return code;
    const char *patch = patch_diff(&ctl->arena, t->kind, obj, changed);
    failure_t failure;
    if (streq(patch, "{}")) return 0;
    if (ctl_patch(ctl, t->kind, t->ns, t->name, API__PATCH__TYPE__STRATEGIC, bytes_of_str(patch),
                  NULL, &made, &failure))
        return refuse_failure(&failure);
    return print_done(ctl, t->kind, made, "image updated");
}

int cmd_set(ctl_t *ctl) {
    if (ctl->words.len < 1 || !streq(ctl->words.at[0], "image"))
        return refuse("want: troupectl set image TYPE/NAME CONTAINER=IMAGE…");
    images_t images = {0};
    take_images(ctl, &images);
    int code = images.len ? ctl_each(ctl, 1, set_images, &images, NULL)
                          : refuse("at least one CONTAINER=IMAGE is required");
    vec_done(&images);
    return code;
}
