// Claims, volumes and storage classes: validation, row by row.
#include "runtime/base/text.h"
#include "support/leaks.h"
#include "support/valid.h"

static const char claim[] = "apiVersion: v1\n"
                            "kind: PersistentVolumeClaim\n"
                            "metadata: {name: c, namespace: d}\n"
                            "spec:\n"
                            "  accessModes: [ReadWriteOnce]\n"
                            "  resources: {requests: {storage: 1Gi}}\n";

Test(storage_validate, claims)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"accessModes\":null,\"resources\":null}}",
         "spec.accessModes: Required value: at least 1 access mode is required\n"
         "spec.resources[storage]: Required value"},
        {"{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"0\"}}}}",
         "spec.resources[storage]: Invalid value: \"0\": must be greater than zero"},
        {"{\"spec\":{\"accessModes\":[\"ReadWriteOnce\",\"ReadWriteOncePod\"]}}",
         "spec.accessModes: Forbidden: may not use ReadWriteOncePod with other access modes"},
        {"{\"spec\":{\"volumeMode\":\"X\"}}",
         "spec.volumeMode: Unsupported value: \"X\": supported values: \"Block\", \"Filesystem\""},
        {"{\"spec\":{\"dataSourceRef\":{\"kind\":\"Pod\",\"name\":\"a\"}}}",
         "spec.dataSource: Invalid value: \"Pod\": must be 'PersistentVolumeClaim' when "
         "referencing the default apiGroup\n"
         "spec.dataSourceRef: Invalid value: \"Pod\": must be 'PersistentVolumeClaim' when "
         "referencing the default apiGroup"},
    };
    valid_check_create(claim, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

#define FIXED                                                                          \
    "spec: Forbidden: spec is immutable after creation except resources.requests and " \
    "volumeAttributesClassName for bound claims"

Test(storage_validate, a_claim_gets_a_volume_and_a_class_once)
{
    static const valid_row_t rows[] = {
        {"{\"spec\":{\"volumeName\":\"v\"}}", ""},
        {"{\"spec\":{\"storageClassName\":\"fast\"}}", ""},
        {"{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"2Gi\"}}}}", FIXED},
        {"{\"spec\":{\"accessModes\":[\"ReadOnlyMany\"]}}", FIXED},
    };
    valid_check_update(claim, rows, LENGTH_OF(rows), false);
    ASSERT_NO_LEAKS();
}

static const char volume[] = "apiVersion: v1\n"
                             "kind: PersistentVolume\n"
                             "metadata: {name: v}\n"
                             "spec:\n"
                             "  accessModes: [ReadWriteOnce]\n"
                             "  capacity: {storage: 1Gi}\n"
                             "  hostPath: {path: /srv}\n";

Test(storage_validate, volumes)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"volumeAttributesClassName\":\"fast\"}}", ""},
        {"{\"spec\":null}",
         "spec.accessModes: Required value\n"
         "spec.capacity: Required value\n"
         "spec.capacity: Unsupported value: null: supported values: \"storage\"\n"
         "spec: Required value: must specify a volume type"},
        {"{\"spec\":{\"nfs\":{\"server\":\"a\",\"path\":\"/b\"}}}",
         "spec.nfs: Forbidden: may not specify more than 1 volume type"},
        {"{\"spec\":{\"hostPath\":{\"path\":\"/\"},\"persistentVolumeReclaimPolicy\":\"Recycle\"}}",
         "spec.persistentVolumeReclaimPolicy: Forbidden: may not be 'recycle' for a hostPath mount "
         "of '/'"},
        {"{\"spec\":{\"hostPath\":null,\"local\":{\"path\":\"/a/../b\"}}}",
         "spec.local.path: Invalid value: \"/a/../b\": must not contain '..'\n"
         "spec.nodeAffinity: Required value: Local volume requires node affinity"},
        {"{\"spec\":{\"hostPath\":null,\"csi\":{\"driver\":\"a_b\"}}}",
         "spec.csi.driver: Invalid value: \"a_b\": a lowercase RFC 1123 subdomain must consist of "
         "lower case alphanumeric characters, '-' or '.', and must start and end with an "
         "alphanumeric character (e.g. 'example.com', regex used for validation is "
         "'[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')\n"
         "spec.csi.volumeHandle: Required value"},
        {"{\"spec\":{\"hostPath\":null,\"azureFile\":{}}}",
         "spec.azureFile.secretName: Required value\nspec.azureFile.shareName: Required value"},
    };
    static const valid_row_t updates[] = {
        {"{\"spec\":{\"capacity\":{\"storage\":\"2Gi\"}}}", ""},
        {"{\"spec\":{\"hostPath\":{\"path\":\"/other\"}}}",
         "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after "
         "creation"},
    };
    valid_check_create(volume, rows, LENGTH_OF(rows));
    valid_check_update(volume, updates, LENGTH_OF(updates), false);
    ASSERT_NO_LEAKS();
}

Test(storage_validate, labels_of_a_volumes_nodes_get_their_new_names)
{
    static const char zoned[] = "apiVersion: v1\n"
                                "kind: PersistentVolume\n"
                                "metadata: {name: v}\n"
                                "spec:\n"
                                "  accessModes: [ReadWriteOnce]\n"
                                "  capacity: {storage: 1Gi}\n"
                                "  local: {path: /srv}\n"
                                "  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions:"
                                " [{key: beta.kubernetes.io/os, operator: Exists}]}]}}\n";
#define TERM(key)                                                             \
    "{\"spec\":{\"nodeAffinity\":{\"required\":{\"nodeSelectorTerms\":[{"     \
    "\"matchExpressions\":[{\"key\":\"" key "\",\"operator\":\"Exists\"}]}]}" \
    "}}}"
    static const valid_row_t rows[] = {
        {TERM("kubernetes.io/os"), ""},
        {TERM("zone"), "spec.nodeAffinity: Invalid value: {}: field is immutable, except for "
                       "updating from beta label to GA"},
    };
    valid_check_update(zoned, rows, LENGTH_OF(rows), false);
    ASSERT_NO_LEAKS();
}

Test(storage_validate, classes)
{
    static const char class[] = "apiVersion: storage.k8s.io/v1\n"
                                "kind: StorageClass\n"
                                "metadata: {name: s}\n"
                                "provisioner: example.com/p\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"provisioner\":null,\"reclaimPolicy\":\"X\",\"volumeBindingMode\":\"Y\"}",
         "provisioner: Required value\n"
         "reclaimPolicy: Unsupported value: \"X\": supported values: \"Delete\", \"Retain\"\n"
         "volumeBindingMode: Unsupported value: \"Y\": supported values: \"Immediate\", "
         "\"WaitForFirstConsumer\""},
        {"{\"allowedTopologies\":[{\"matchLabelExpressions\":[{\"key\":\"a\",\"values\":[\"b\","
         "\"b\"]}]}]}",
         "allowedTopologies[0].matchLabelExpressions[0].values[1]: Duplicate value: \"b\""},
    };
    static const valid_row_t updates[] = {
        {"{\"allowVolumeExpansion\":true}", ""},
        {"{\"parameters\":{\"a\":\"b\"},\"provisioner\":\"x\"}",
         "parameters: Forbidden: updates to parameters are forbidden.\n"
         "provisioner: Forbidden: updates to provisioner are forbidden."},
    };
    valid_check_create(class, rows, LENGTH_OF(rows));
    valid_check_update(class, updates, LENGTH_OF(updates), false);
    ASSERT_NO_LEAKS();
}

Test(storage_validate, volume_attributes_classes)
{
    static const char class[] = "apiVersion: storage.k8s.io/v1beta1\n"
                                "kind: VolumeAttributesClass\n"
                                "metadata: {name: fast}\n"
                                "driverName: a.com\n"
                                "parameters: {iops: '1'}\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"driverName\":\"\",\"parameters\":null}",
         "driverName: Required value\n"
         "parameters: Required value: must contain at least one key/value pair"},
        {"{\"parameters\":{\"\":\"x\"}}",
         "parameters: Invalid value: \"\": field can not be empty."},
    };
    valid_check_create(class, rows, LENGTH_OF(rows));
    static const valid_row_t updates[] = {
        {"{\"metadata\":{\"labels\":{\"a\":\"b\"}}}", ""},
        {"{\"driverName\":\"b.com\",\"parameters\":{\"iops\":\"2\"}}",
         "driverName: Forbidden: updates to driverName are forbidden.\n"
         "parameters: Forbidden: updates to parameters are forbidden."},
    };
    valid_check_update(class, updates, LENGTH_OF(updates), false);
    ASSERT_NO_LEAKS();
}
