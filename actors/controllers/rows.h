// rows - the controllers there are; controllers.c puts them in their order.
#pragma once
#include "actors/controllers/controller.h"

extern const controller_def_t nodeipam_controller;
extern const controller_def_t namespace_controller;
extern const controller_def_t nodelife_controller;
extern const controller_def_t podgc_controller;
extern const controller_def_t replicaset_controller;
extern const controller_def_t replicationcontroller_controller;
extern const controller_def_t statefulset_controller;
extern const controller_def_t daemonset_controller;
extern const controller_def_t deployment_controller;
extern const controller_def_t endpoints_controller;
extern const controller_def_t mirror_controller;
extern const controller_def_t balancer_controller;
extern const controller_def_t gc_controller;
extern const controller_def_t rootca_controller;
extern const controller_def_t accounttokens_controller;
extern const controller_def_t tokencleaner_controller;
extern const controller_def_t certificates_controller;
extern const controller_def_t aggregation_controller;
extern const controller_def_t apiservices_controller;
extern const controller_def_t flowschemas_controller;
extern const controller_def_t policy_types_controller;
extern const controller_def_t gateways_controller;
extern const controller_def_t ingress_controller;
extern const controller_def_t gateway_api_controller;
extern const controller_def_t helm_controller;
extern const controller_def_t servicecidrs_controller;
extern const controller_def_t volumes_controller;
extern const controller_def_t copies_controller;
extern const controller_def_t ephemeral_controller;
extern const controller_def_t podclaims_controller;
extern const controller_def_t deviceclaims_controller;
extern const controller_def_t devicetaints_controller;
extern const controller_def_t attachments_controller;
extern const controller_def_t attribute_classes_controller;
extern const controller_def_t job_controller;
extern const controller_def_t job_strays_controller;
extern const controller_def_t cronjob_controller;
extern const controller_def_t resourcequota_controller;
extern const controller_def_t disruption_controller;
extern const controller_def_t autoscaler_controller;
extern const controller_def_t operations_controller;
extern const controller_def_t machines_controller;
extern const controller_def_t members_controller;
extern const controller_def_t pauses_controller;
