#include "cli/troupectl/make/make_job.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"

#define MAKE(type, descriptor) MSG_NEW(arena, type, descriptor)

static Batch__JobSpec *make_spec(arena_t *arena, const char *container, const char *restart,
                                 const char *image, const words_t *command) {
    Core__Container *c = MAKE(Core__Container, core__container__descriptor);
    c->name = container;
    c->image = image;
    c->command = arena_dup(arena, command->at, command->len * sizeof *command->at);
    c->n_command = command->len;
    Batch__JobSpec *spec = MAKE(Batch__JobSpec, batch__job_spec__descriptor);
    spec->template_ = MAKE(Core__PodTemplateSpec, core__pod_template_spec__descriptor);
    spec->template_->spec = MAKE(Core__PodSpec, core__pod_spec__descriptor);
    spec->template_->spec->restartpolicy = restart;
    spec->template_->spec->containers = ARENA_ARRAY(arena, Core__Container *, 1);
    spec->template_->spec->containers[spec->template_->spec->n_containers++] = c;
    return spec;
}

Batch__Job *make_job(arena_t *arena, const char *name, const char *image, const words_t *command) {
    Batch__Job *job = MAKE(Batch__Job, batch__job__descriptor);
    object_meta(arena, &job->base)->name = name;
    job->spec = make_spec(arena, name, "Never", image, command);
    return job;
}

Batch__Job *make_job_of(arena_t *arena, const char *name, const Batch__CronJob *from) {
    const Batch__JobTemplateSpec *template = from->spec ? from->spec->jobtemplate : NULL;
    Batch__Job *job = MAKE(Batch__Job, batch__job__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &job->base);
    Meta__OwnerReference *owner = MAKE(Meta__OwnerReference, meta__owner_reference__descriptor);
    meta->name = name;
    if (template) {
        const Meta__ObjectMeta *wanted = object_meta_read(&template->base);
        meta->labels = wanted->labels;
        meta->n_labels = wanted->n_labels;
        meta->annotations = wanted->annotations;
        meta->n_annotations = wanted->n_annotations;
        job->spec = template->spec;
    }
    object_set_annotation(arena, &job->base, "cronjob.kubernetes.io/instantiate", "manual");
    owner->apiversion = "batch/v1";
    owner->kind = "CronJob";
    owner->name = object_meta_read(&from->base)->name;
    owner->uid = object_meta_read(&from->base)->uid;
    owner->has_controller = owner->controller = true;
    meta->ownerreferences = ARENA_ARRAY(arena, Meta__OwnerReference *, 1);
    meta->ownerreferences[meta->n_ownerreferences++] = owner;
    return job;
}

Batch__CronJob *make_cronjob(arena_t *arena, const char *name, const char *schedule,
                             const char *restart, const char *image, const words_t *command) {
    Batch__CronJob *cronjob = MAKE(Batch__CronJob, batch__cron_job__descriptor);
    object_meta(arena, &cronjob->base)->name = name;
    cronjob->spec = MAKE(Batch__CronJobSpec, batch__cron_job_spec__descriptor);
    cronjob->spec->schedule = schedule;
    cronjob->spec->jobtemplate = MAKE(Batch__JobTemplateSpec, batch__job_template_spec__descriptor);
    object_meta(arena, &cronjob->spec->jobtemplate->base)->name = name;
    cronjob->spec->jobtemplate->spec =
        make_spec(arena, name, is_empty(restart) ? "OnFailure" : restart, image, command);
    return cronjob;
}
