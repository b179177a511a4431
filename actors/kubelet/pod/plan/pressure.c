#include "actors/kubelet/pod/plan/pressure.h"
#include "runtime/api/values/quantity.h"

enum {
    PERIOD_MIN_MS = 1000,
    PERIOD_MAX_MS = 10 * 1000,
    GROWTH_BYTES_PER_MS = 512 << 10, // how fast a pod is expected to take memory or disk space
    GROWTH_INODES_PER_MS = 20,
    GROWTH_PIDS_PER_MS = 4,
    // The next three divide the threshold.
    HIGH_MARGIN_PART = 4, // pods are throttled so far below it
    HIGH_STEP_PART = 25,
    NEGLIGIBLE_PART = 100,
    PODS_MEMORY_PART = 20, // divides the pods' limit, and gives the largest threshold below it
};

typedef struct {
    const char *name, *other_name; // in evictionHard; the second if images are on the same disk
    const char *resource;
    int64_t percent, amount; // the default threshold is the smaller one; 0: none
    pressure_condition_t condition;
    bool is_bytes;
} pressure_signal_def_t;

static const pressure_signal_def_t signals[SIGNAL_COUNT] = {
    [SIGNAL_MEMORY] = {"memory.available", NULL, "memory", 0, 100 << 20, PRESSURE_MEMORY, true},
    [SIGNAL_PODS_MEMORY] = {"memory.available", NULL, "memory", 0, 100 << 20, PRESSURE_MEMORY,
                            true},
    [SIGNAL_DISK] = {"nodefs.available", "imagefs.available", "ephemeral-storage", 5, 1 << 30,
                     PRESSURE_DISK, true},
    [SIGNAL_INODES] = {"nodefs.inodesFree", "imagefs.inodesFree", "inodes", 1, 0, PRESSURE_DISK,
                       false},
    [SIGNAL_IMAGE_DISK] = {"imagefs.available", NULL, "ephemeral-storage", 5, 1 << 30,
                           PRESSURE_DISK, true},
    [SIGNAL_IMAGE_INODES] = {"imagefs.inodesFree", NULL, "inodes", 1, 0, PRESSURE_DISK, false},
    [SIGNAL_PIDS] = {"pid.available", NULL, "pids", 10, 0, PRESSURE_PID, false},
};

const char *pressure_signal_name(pressure_signal_t signal) { return signals[signal].name; }

const char *pressure_resource(pressure_signal_t signal) { return signals[signal].resource; }

pressure_signal_t pressure_image_disk(const pressure_t *p) {
    return p->levels[SIGNAL_IMAGE_DISK].capacity ? SIGNAL_IMAGE_DISK : SIGNAL_DISK;
}

bool pressure_is_of_images(const pressure_t *p, pressure_signal_t signal) {
    return pressure_is_of_disk(signal) &&
           pressure_is_of_data(signal) == pressure_is_of_data(pressure_image_disk(p));
}

// ---- thresholds ---------------------------------------------------------------------------------
static const char *after_name(const char *text, const char *name, char sign) {
    return name && has_prefix(text, name) && text[strlen(name)] == sign ? text + strlen(name) + 1
                                                                        : NULL;
}

// Returns the amount that `text` sets for the signal; -1: it is about another one, or wrong.
static int64_t amount_in(const char *text, char sign, const pressure_signal_def_t *def,
                         int64_t capacity) {
    const char *amount = after_name(text, def->name, sign);
    if (!amount) amount = after_name(text, def->other_name, sign);
    if (!amount || *amount < '0' || *amount > '9') return -1;
    if (has_suffix(amount, "%")) {
        char *end;
        double percent = strtod(amount, &end);
        return streq(end, "%") && percent < 100 ? (int64_t)((double)capacity * percent / 100) : -1;
    }
    quantity_t quantity;
    return quantity_parse(amount, &quantity) ? -1 : quantity_value(quantity);
}

static bool is_valid(const char *text, char sign) {
    for (pressure_signal_t signal = 0; signal < SIGNAL_COUNT; signal++)
        if (amount_in(text, sign, &signals[signal], 0) >= 0) return true;
    return false;
}

bool pressure_threshold_is_valid(const char *text) { return is_valid(text, '<'); }
bool pressure_reclaim_is_valid(const char *text) { return is_valid(text, '='); }

// Returns the largest amount that an option sets for the signal; -1: none.
static int64_t largest_in(const config_strings_t *option, char sign,
                          const pressure_signal_def_t *def, int64_t capacity) {
    int64_t largest = -1;
    for (size_t i = 0; i < option->len; i++) {
        int64_t given = amount_in(option->at[i], sign, def, capacity);
        if (given > largest) largest = given;
    }
    return largest;
}

static int64_t threshold_of(const kubelet_args_t *args, pressure_signal_t signal,
                            const pressure_signal_def_t *def, int64_t capacity) {
    int64_t threshold = largest_in(&args->eviction_hard, '<', def, capacity);
    if (threshold < 0) {
        threshold = def->percent ? capacity * def->percent / 100 : def->amount;
        if (def->amount && threshold > def->amount) threshold = def->amount;
    }
    // Pods may use all that is allocatable, so this threshold lies close to their limit.
    if (signal == SIGNAL_PODS_MEMORY && threshold > capacity / PODS_MEMORY_PART)
        threshold = capacity / PODS_MEMORY_PART;
    return threshold;
}

static int64_t first_threshold(const kubelet_args_t *args, pressure_signal_t signal,
                               int64_t capacity) {
    int64_t hard = threshold_of(args, signal, &signals[signal], capacity);
    int64_t soft = largest_in(&args->eviction_soft, '<', &signals[signal], capacity);
    return hard > soft ? hard : soft;
}

int64_t pressure_disk_threshold(const kubelet_args_t *args, int64_t capacity) {
    return first_threshold(args, SIGNAL_DISK, capacity);
}

int64_t pressure_spare(const kubelet_args_t *args, pressure_signal_t signal, int64_t available,
                       int64_t capacity) {
    enum { MARGIN_PART = 20, MARGIN_MS = 4000 };
    const int64_t growth = signal == SIGNAL_DISK ? GROWTH_BYTES_PER_MS : GROWTH_INODES_PER_MS;
    const int64_t part = capacity / MARGIN_PART;
    const int64_t margin = part < growth * MARGIN_MS ? part : growth * MARGIN_MS;
    return capacity ? available - first_threshold(args, signal, capacity) - margin : INT64_MAX;
}

// ---- conditions ---------------------------------------------------------------------------------
// The limit of all pods has only a hard threshold.
static pressure_level_t next_level(const pressure_level_t *was, const kubelet_args_t *args,
                                   pressure_signal_t signal, const Node__HostSupplyReply *reply,
                                   int64_t now_ms) {
    const Node__HostAmount *supply = reply->supplies[signal];
    pressure_signal_def_t def = signals[signal];
    if (reply->n_supplies > SIGNAL_IMAGE_DISK && reply->supplies[SIGNAL_IMAGE_DISK]->capacity)
        def.other_name = NULL;
    pressure_level_t is = {.available = supply->available,
                           .capacity = supply->capacity,
                           .low_since_ms = was->is_low ? was->low_since_ms : now_ms,
                           .soft_since_ms = was->is_below_soft ? was->soft_since_ms : now_ms};
    bool is_of_machine = signal != SIGNAL_PODS_MEMORY;
    int64_t hard = threshold_of(args, signal, &def, is.capacity);
    int64_t soft = is_of_machine ? largest_in(&args->eviction_soft, '<', &def, is.capacity) : -1;
    int64_t reclaim = largest_in(&args->eviction_reclaim, '=', &def, is.capacity);
    if (reclaim < 0 || !was->is_low || !is_of_machine) reclaim = 0;
    bool is_hard = is.capacity > 0 && is.available - (was->is_soft ? 0 : reclaim) < hard;
    is.is_below_soft = is.capacity > 0 && is.available - (was->is_soft ? reclaim : 0) < soft;
    is.is_soft =
        !is_hard && is.is_below_soft && now_ms - is.soft_since_ms >= args->eviction_soft_ms;
    is.is_low = is_hard || is.is_soft;
    is.threshold = is.is_soft ? soft : hard;
    is.is_recovering =
        was->is_low && is.available - was->available > is.threshold / NEGLIGIBLE_PART;
    return is;
}

void pressure_observe(pressure_t *p, const kubelet_args_t *args, const Node__HostSupplyReply *reply,
                      int64_t now_ms) {
    for (pressure_signal_t signal = 0; signal < SIGNAL_COUNT && signal < reply->n_supplies;
         signal++) {
        pressure_level_t *level = &p->levels[signal];
        *level = next_level(level, args, signal, reply, now_ms);
        if (level->is_low || level->is_below_soft)
            p->until_ms[signals[signal].condition] = now_ms + args->pressure_transition_ms;
    }
    for (pressure_condition_t c = 0; c < PRESSURE_COUNT; c++) p->has[c] = now_ms < p->until_ms[c];
    p->is_known = true;
}

pressure_signal_t pressure_next(const pressure_t *p, pressure_signal_t first) {
    while (first < SIGNAL_COUNT && (!p->levels[first].is_low || p->levels[first].is_recovering))
        first++;
    return first;
}

int64_t pressure_period_ms(const pressure_t *p) {
    // Each divides the longest, so that measurements share their wake-ups with other work.
    static const int64_t periods_ms[] = {PERIOD_MAX_MS, PERIOD_MAX_MS / 2, PERIOD_MAX_MS / 5};
    int64_t safe_ms = PERIOD_MAX_MS;
    for (pressure_signal_t signal = 0; signal < SIGNAL_COUNT; signal++) {
        const pressure_level_t *level = &p->levels[signal];
        if (level->is_low || p->has[signals[signal].condition]) return PERIOD_MIN_MS;
        if (!level->capacity || !level->threshold) continue;
        int64_t growth = signal == SIGNAL_PIDS           ? GROWTH_PIDS_PER_MS
                         : pressure_is_of_inodes(signal) ? GROWTH_INODES_PER_MS
                                                         : GROWTH_BYTES_PER_MS;
        int64_t left_ms = (level->available - level->threshold) / growth;
        if (left_ms < safe_ms) safe_ms = left_ms;
    }
    for (size_t i = 0; i < LENGTH_OF(periods_ms); i++)
        if (periods_ms[i] <= safe_ms) return periods_ms[i];
    return PERIOD_MIN_MS;
}

int64_t pressure_memory_high(const kubelet_args_t *args, const pressure_class_t *memory) {
    int64_t threshold =
        threshold_of(args, SIGNAL_MEMORY, &signals[SIGNAL_MEMORY], memory->capacity);
    if (!threshold || !memory->capacity) return 0;
    int64_t room = threshold - threshold / HIGH_MARGIN_PART;
    int64_t high = memory->held + memory->available - room;
    // The kernel lets a cgroup exceed the value a little; that must not add up.
    int64_t base = memory->high && memory->high < memory->held ? memory->high : memory->held;
    int64_t least = base + threshold / HIGH_STEP_PART;
    return high > least ? high : least;
}

// ---- pods ---------------------------------------------------------------------------------------
static bool goes_before(const pressure_pod_t *a, const pressure_pod_t *b) {
    int64_t a_excess = a->usage - a->request, b_excess = b->usage - b->request;
    if (a->has_ended != b->has_ended) return a->has_ended;
    if ((a_excess > 0) != (b_excess > 0)) return a_excess > 0;
    if (a->priority != b->priority) return a->priority < b->priority;
    return a_excess != b_excess ? a_excess > b_excess : strcmp(a->uid, b->uid) < 0;
}

const pressure_pod_t *pressure_victim(const pressure_t *p, pressure_signal_t signal,
                                      const pressure_pod_t *pods, size_t len) {
    const pressure_pod_t *victim = NULL;
    for (size_t i = 0; i < len; i++) {
        const pressure_pod_t *pod = &pods[i];
        if (pod->usage <= p->levels[signal].threshold / NEGLIGIBLE_PART) continue;
        if (signal == SIGNAL_PODS_MEMORY && pod->usage <= pod->request) continue;
        if (!victim || goes_before(pod, victim)) victim = pod;
    }
    return victim;
}

static const char *amount_text(pressure_signal_t signal, int64_t amount, arena_t *arena) {
    if (!signals[signal].is_bytes || !amount) return arena_printf(arena, "%lld", (long long)amount);
    return amount % (1 << 20) ? arena_printf(arena, "%lldKi", (long long)amount >> 10)
                              : arena_printf(arena, "%lldMi", (long long)amount >> 20);
}

const char *pressure_message(const pressure_t *p, pressure_signal_t signal,
                             const pressure_pod_t *victim, arena_t *arena) {
    const pressure_level_t *level = &p->levels[signal];
    return arena_printf(arena,
                        "The node was low on resource: %s. Threshold quantity: %s, available: %s. "
                        "The pod was using %s, request is %s. ",
                        signals[signal].resource, amount_text(signal, level->threshold, arena),
                        amount_text(signal, level->available, arena),
                        amount_text(signal, victim->usage, arena),
                        amount_text(signal, victim->request, arena));
}
