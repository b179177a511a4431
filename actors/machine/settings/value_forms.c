#include "actors/machine/settings/value_forms.h"
#include "actors/kubelet/pod/plan/pressure.h"

static void add_element(arena_t *arena, node_t *list, const char *text, uint32_t line) {
    node_t *element = node_str(arena, text);
    element->line = line;
    node_add(list, element);
}

static void make_empty_list(node_t *n) {
    n->type = NODE_LIST;
    n->first = n->last = NULL;
}

void value_forms_split(arena_t *arena, node_t *scalar) {
    char *rest = arena_strdup(arena, scalar->text);
    make_empty_list(scalar);
    for (char *part; (part = strsep(&rest, ","));) {
        part += strspn(part, " ");
        for (char *end = part + strlen(part); end > part && end[-1] == ' ';) *--end = 0;
        if (*part) add_element(arena, scalar, part, scalar->line);
    }
}

// Makes a list of SIGNAL, `sign` and amount.
static void rewrite_pairs(arena_t *arena, node_t *n, char sign) {
    if (!n || n->type == NODE_NULL) return;
    if (config_is_scalar(n)) value_forms_split(arena, n);
    if (n->type != NODE_MAP) return;
    const node_t *first = n->first;
    make_empty_list(n);
    for (const node_t *pair = first; pair; pair = pair->next) {
        const char *amount = config_is_scalar(pair) ? pair->text : "";
        add_element(arena, n, arena_printf(arena, "%s%c%s", pair->key, sign, amount), pair->line);
    }
}

// In Kubernetes the threshold 100% turns a signal off, like 0.
static void rewrite_thresholds(arena_t *arena, node_t *n) {
    rewrite_pairs(arena, n, '<');
    for (node_t *e = n && n->type == NODE_LIST ? n->first : NULL; e; e = e->next) {
        if (!config_is_scalar(e) || !has_suffix(e->text, "<100%")) continue;
        e->text = arena_printf(arena, "%.*s<0", (int)strcspn(e->text, "<"), e->text);
        e->text_len = strlen(e->text);
    }
}

static void turn_signals_off(arena_t *arena, node_t *list) {
    for (pressure_signal_t signal = 0; signal < SIGNAL_COUNT; signal++)
        if (signal != SIGNAL_PODS_MEMORY)
            add_element(arena, list, arena_printf(arena, "%s<0", pressure_signal_name(signal)),
                        list->line);
}

static err_t rewrite_period(arena_t *arena, const char *file, node_t *n, why_t *why) {
    if (!n || n->type == NODE_LIST || (n->type != NODE_MAP && !strchr(n->text, '='))) return ERR_OK;
    rewrite_pairs(arena, n, '=');
    node_t period = {.type = NODE_STRING, .line = n->line, .key = n->key, .text = "0"};
    int64_t first_ms = 0, period_ms;
    for (const node_t *pair = n->first; pair; pair = pair->next) {
        const char *equals = strchr(pair->text, '=');
        period.text = equals ? equals + 1 : pair->text;
        err_t err = config_as_duration_ms(&period, file, &period_ms, why);
        if (err) return err;
        if (pair == n->first) first_ms = period_ms;
        if (period_ms != first_ms)
            return config_error(why, ERR_INVALID, file, pair->line,
                                "%s: Troupe has one period for all signals; make them equal",
                                n->key);
    }
    n->type = NODE_STRING;
    n->text = period.text;
    n->text_len = strlen(n->text);
    return ERR_OK;
}

err_t value_forms_of_eviction(arena_t *arena, const char *file, node_t *map, why_t *why) {
    node_t *hard = node_get(map, "evictionHard");
    bool is_off = hard && !config_is_scalar(hard) && !hard->first; // "" keeps the defaults
    rewrite_thresholds(arena, hard);
    if (is_off) turn_signals_off(arena, hard);
    rewrite_thresholds(arena, node_get(map, "evictionSoft"));
    rewrite_pairs(arena, node_get(map, "evictionMinimumReclaim"), '=');
    return rewrite_period(arena, file, node_get(map, "evictionSoftGracePeriod"), why);
}
