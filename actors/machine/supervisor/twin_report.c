#include "actors/machine/supervisor/twin_report.h"
#include "actors/machine/supervisor/child_status.h"
#include "actors/shared/previous/sentences.h"

static bool twin_report_is_refusal(err_t err, const char *why) {
    return err == LINK_TWIN_ERR || previous_is_twin_refusal(why);
}

static void twin_report_send(const char *cause) {
    child_status_send(CHILD_STATUS_FD, TWIN_REPORT_WORD, cause);
}

const twin_policy_t twin_report_policy = {.is_refusal = twin_report_is_refusal,
                                          .report = twin_report_send};
