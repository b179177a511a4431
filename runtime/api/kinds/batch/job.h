// job - what Job and CronJob share: a CronJob has the spec of its Jobs.
#pragma once
#include "k8s/batch_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

#define JOB_LABEL_UID      "batch.kubernetes.io/controller-uid"
#define JOB_LABEL_NAME     "batch.kubernetes.io/job-name"
// The same labels as Kubernetes had them first; pods have both.
#define JOB_LABEL_UID_OLD  "controller-uid"
#define JOB_LABEL_NAME_OLD "job-name"

kind_validate_fn job_validate, job_validate_status;
// Everything but the selector, which a CronJob's template must not have.
void check_job_spec(field_errors_t *e, const path_t *path, const Batch__JobSpec *spec);
void check_immutable(field_errors_t *e, const path_t *path, const ProtobufCMessage *now,
                     const ProtobufCMessage *old);
const char *go_message(field_errors_t *e, const ProtobufCMessage *msg); // a value in an error text

bool job_is_indexed(const Batch__JobSpec *spec);
bool job_has_condition(const Batch__Job *job, const char *type); // with status True
