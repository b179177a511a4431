// certificates - what the files about CertificateSigningRequest share.
#pragma once
#include "k8s/certificates_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

typedef Certificates__CertificateSigningRequest csr_t;
typedef Certificates__CertificateSigningRequestStatus csr_status_t;
typedef Certificates__CertificateSigningRequestCondition csr_condition_t;
#define CSR_STATUS_TYPE certificates__certificate_signing_request_status__descriptor

kind_validate_fn csr_validate, csr_validate_status, csr_validate_approval;
