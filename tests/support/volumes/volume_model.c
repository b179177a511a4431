#include "tests/support/volumes/volume_model.h"
#include "actors/shared/steps/step_result.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/message/msg.h"
#include "troupe/steps.pb-c.h"

#define ACTION(name) STEPS__STEP__ACTION__##name

typedef struct {
    int64_t data, partial; // 0: there is no such folder
    int64_t fence;         // 0: none
    int64_t receives;      // the number of a RECEIVE that runs, or 0
} model_folder_t;

typedef struct {
    const char *node, *name;
    bool has_started;
} writer_pod_t;

void volume_model_init(volume_model_t *m, uint64_t seed) {
    *m = (volume_model_t){.confirmed = 1};
    rng_init(&m->rng, seed);
}

void volume_model_done(volume_model_t *m) {
    map_done(&m->folders);
    map_done(&m->pods);
    arena_done(&m->arena);
}

static model_folder_t *folder_on(volume_model_t *m, const char *node, const char *name) {
    CLEANUP(free_charp) char *key = str_printf("%s/%s", node, name);
    model_folder_t *folder = map_get(&m->folders, key);
    if (!folder) map_put(&m->folders, key, folder = ARENA_NEW(&m->arena, model_folder_t));
    return folder;
}

void volume_model_add(volume_model_t *m, const char *node, const char *folder) {
    m->volumes[m->volumes[0] != NULL] = arena_strdup(&m->arena, folder);
    folder_on(m, node, folder)->data = m->confirmed;
}

static void expect(volume_model_t *m, bool holds, const char *promise) {
    if (!holds && !m->broken) m->broken = promise;
}

// ---- pods ---------------------------------------------------------------------------------------
static void on_pod(void *arg, const char *node, const char *name, const char *uid, bool runs) {
    volume_model_t *m = arg;
    writer_pod_t *pod = ARENA_NEW(&m->arena, writer_pod_t);
    *pod = (writer_pod_t){.node = arena_strdup(&m->arena, node),
                          .name = arena_strdup(&m->arena, name)};
    if (runs) map_put(&m->pods, uid, pod);
    if (!runs) map_remove(&m->pods, uid);
    if (!runs && strstr(name, or_empty(m->locked_pod))) m->locked_pod = NULL;
}

void volume_model_crash(volume_model_t *m, const char *node) {
    const char *uid;
    void *value;
    for (size_t at = 0; map_next(&m->pods, &at, &uid, &value);) {
        const writer_pod_t *pod = value;
        if (!streq(pod->node, node)) continue;
        on_pod(m, node, pod->name, arena_strdup(&m->arena, uid), false);
        at = 0;
    }
}

static int on_command(void *arg, const char *pod, const char *command) {
    volume_model_t *m = arg;
    void *running;
    for (size_t at = 0; map_next(&m->pods, &at, NULL, &running);)
        if (strstr(((const writer_pod_t *)running)->name, pod))
            m->locked_pod = streq(command, "lock") ? arena_strdup(&m->arena, pod) : NULL;
    return streq(command, "lock") && rng_chance(&m->rng, m->failure_chance);
}

bool volume_model_write(volume_model_t *m) {
    bool has_written = false;
    void *value;
    for (size_t at = 0; map_next(&m->pods, &at, NULL, &value);) {
        writer_pod_t *pod = value;
        model_folder_t *a = folder_on(m, pod->node, m->volumes[0]),
                       *b = folder_on(m, pod->node, m->volumes[1]);
        pod->has_started |= a->data && b->data && !a->fence && !b->fence;
        if (!pod->has_started) continue;
        expect(m, a->data == m->confirmed && b->data == m->confirmed,
               "a pod has every confirmed write");
        a->data = b->data = ++m->confirmed;
        has_written = true;
    }
    return has_written;
}

static bool is_in_use(volume_model_t *m, const char *node) {
    void *pod;
    for (size_t at = 0; map_next(&m->pods, &at, NULL, &pod);)
        if (((writer_pod_t *)pod)->has_started && streq(((writer_pod_t *)pod)->node, node))
            return true;
    return false;
}

// ---- steps --------------------------------------------------------------------------------------
// The data go to the node that runs the RECEIVE with the same number.
static const char *send(volume_model_t *m, const Steps__Step *step, const model_folder_t *own,
                        Operations__SendResult *result) {
    const char *key;
    void *value;
    if (!own->data) return "the folder is missing";
    if (step->move->pass != STEPS__MOVE__PASS__LIVE &&
        (own->fence != step->move->fence || is_in_use(m, step->node)))
        return "the volume is not fenced, or in use";
    for (size_t at = 0; map_next(&m->folders, &at, &key, &value);) {
        model_folder_t *to = value;
        if (to->receives != step->number + step->move->fence ||
            !has_suffix(key, step->volumes[0]->folder))
            continue;
        result->equal = step->move->pass == STEPS__MOVE__PASS__CHECK && to->partial == own->data;
        to->partial = own->data;
        return NULL;
    }
    return "the receiver has ended";
}

static const char *move(volume_model_t *m, const Steps__Step *step, arena_t *arena,
                        Operations__StepResult *result) {
    model_folder_t *f = folder_on(m, step->node, step->volumes[0]->folder);
    const bool is_late = f->fence > step->move->fence;
    switch (step->action) {
    case ACTION(MEASURE):
        STEP_RESULT_EDIT(arena, result, measure)->hasfolder = f->data != 0;
        return NULL;
    case ACTION(ADMIT):
        STEP_RESULT_EDIT(arena, result, admit)->hasfolder = f->data != 0;
        return NULL;
    case ACTION(FENCE):
        if (!is_late) f->fence = step->move->fence;
        return is_late ? "a later move has the volume" : NULL;
    case ACTION(SEND): return send(m, step, f, STEP_RESULT_EDIT(arena, result, send));
    case ACTION(RELEASE):
        if (is_late) return "a later move has the volume";
        if (f->fence && step->move->has_moved) f->data = 0;
        f->fence = 0;
        return NULL;
    case ACTION(CLEAR):
        if (f->partial) f->data = f->fence = 0;
        return f->partial ? NULL : "the copy is missing";
    case ACTION(PLACE):
        if (!f->partial == !f->data) return "the copy is missing, or a folder has appeared";
        m->switches += f->partial != 0;
        *f = (model_folder_t){.data = f->data + f->partial};
        return NULL;
    case ACTION(DROP):
        f->partial = 0;
        if (step->move->is_left) f->data = 0;
        return NULL;
    default: return NULL;
    }
}

static const char *back_up(volume_model_t *m, const Steps__Step *step, arena_t *arena,
                           Steps__Report *report) {
    if (step->action == ACTION(WRITE_BACKUP)) {
        m->files++;
        STEP_RESULT_EDIT(arena, report->result, write)->repository = "repository";
    } else if (step->action == ACTION(GRANT_ACCESS)) {
        report->access = msg_new(arena, &steps__access__descriptor);
        report->access->location = "sesame";
    } else if (step->action == ACTION(COPY_VOLUMES)) {
        expect(m, step->access && streq(step->access->location, "sesame"), "a copy has its access");
        for (size_t i = 0; i < step->n_volumes; i++) {
            const char *name = step->volumes[i]->folder;
            m->copied[streq(name, m->volumes[1])] = folder_on(m, step->node, name)->data;
            if (!folder_on(m, step->node, name)->data) return "the folder is missing";
        }
        static const char *draft = "draft";
        STEP_RESULT_EDIT(arena, report->result, copy)->snapshots = &draft;
        report->result->copy->n_snapshots = step->leaves_drafts;
        m->copies += !step->leaves_drafts;
    } else if (step->action == ACTION(FINISH_COPY)) {
        expect(m, step->access && step->n_drafts == 1, "a copy is finished with its draft");
        m->copies++;
    }
    return NULL;
}

static bool is_stored(volume_model_t *m, const char *volume) {
    const char *key;
    void *folder;
    for (size_t at = 0; map_next(&m->folders, &at, &key, &folder);)
        if (has_suffix(key, volume) && ((model_folder_t *)folder)->data == m->confirmed)
            return true;
    return false;
}

// A step that fails may have had its effect.
static int64_t on_step(void *arg, const Steps__Step *step, arena_t *arena, Steps__Report *report) {
    volume_model_t *m = arg;
    if (step->move)
        folder_on(m, step->node, step->volumes[0]->folder)->receives =
            !report && step->action == ACTION(RECEIVE) ? step->number + step->move->fence : 0;
    if (!report) return step->action == ACTION(RECEIVE) ? 900 : rng_between(&m->rng, 100, 400);
    report->result = msg_new(arena, &operations__step_result__descriptor);
    const bool fails = rng_chance(&m->rng, m->failure_chance);
    const char *why = NULL;
    if (!fails || rng_chance(&m->rng, 0.5))
        why = step->move ? move(m, step, arena, report->result) : back_up(m, step, arena, report);
    expect(m, is_stored(m, m->volumes[0]) && is_stored(m, m->volumes[1]),
           "a node has the latest data");
    step_result_complete(report->result);
    report->err = why || fails ? ERR_IO : ERR_OK;
    report->why = why ? why : fails ? "the disk has failed" : "";
    return 0;
}

kubelet_args_t volume_model_kubelet(volume_model_t *m) {
    return (kubelet_args_t){.simulated = true,
                            .sim_runs = on_pod,
                            .sim_step = on_step,
                            .sim_command = on_command,
                            .sim_runs_arg = m};
}

const char *volume_model_leftover(volume_model_t *m) {
    const char *key;
    void *folder;
    for (size_t at = 0; map_next(&m->folders, &at, &key, &folder);)
        if (((model_folder_t *)folder)->fence)
            return arena_printf(&m->arena, "the fence of %s", key);
    return m->locked_pod ? "the lock of before-backup" : NULL;
}
