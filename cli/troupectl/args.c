// Reading what a person typed: types and names, numbers, durations.
#include "cli/troupectl/ctl.h"
#include "runtime/format/duration.h"

bool parse_duration_ms(const char *text, int64_t *ret_ms) {
    int64_t nanos;
    if (duration_parse(text, strlen(text), &nanos) || nanos < 0) return false;
    *ret_ms = nanos / 1000000;
    return true;
}

// ---- types and names ---------------------------------------------------------------------------

typedef VEC(target_t) target_vec_t;

static target_t new_target(ctl_t *ctl, const kind_t *k, const char *name) {
    bool everywhere = !name && ctl->o.all_namespaces;
    return (target_t){k, name, everywhere ? "" : ctl_namespace_of(ctl, k)};
}

static const kind_t *find_kind(ctl_t *ctl, const char *typed) {
    const kind_t *k = ctl_kind(ctl, typed);
    if (!k) refuse("the server doesn't have a resource type \"%s\"", typed);
    return k;
}

// Returns false if no kind is in that category.
static bool add_category(ctl_t *ctl, const char *name, target_vec_t *targets) {
    const size_t len = targets->len;
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(ctl_scheme(ctl), i)); i++)
        if (!k->stored_as && kind_has_word(k->categories, name))
            vec_push(targets, new_target(ctl, k, NULL));
    return targets->len > len;
}

static bool add_kinds(ctl_t *ctl, const char *word, target_vec_t *targets) {
    char *list = arena_strdup(&ctl->arena, word), *rest = list, *one;
    while ((one = strsep(&rest, ","))) {
        if ((streq(one, "all") || !ctl_kind(ctl, one)) && add_category(ctl, one, targets)) continue;
        const kind_t *k = find_kind(ctl, one);
        if (!k) return false;
        vec_push(targets, new_target(ctl, k, NULL));
    }
    return true;
}

static bool add_slashed(ctl_t *ctl, const char *word, target_vec_t *targets) {
    const char *slash = strchr(word, '/');
    if (!slash || !slash[1] || slash == word || strchr(slash + 1, '/')) {
        refuse("arguments in resource/name form must have a single resource and name, and all of "
               "them that form: \"%s\"",
               word);
        return false;
    }
    const kind_t *k = find_kind(ctl, arena_strndup(&ctl->arena, word, (size_t)(slash - word)));
    if (!k) return false;
    vec_push(targets, new_target(ctl, k, slash + 1));
    return true;
}

static bool read_targets(ctl_t *ctl, size_t first, target_vec_t *targets) {
    if (ctl->words.len <= first) {
        refuse("You must specify the type of resource to %s; `troupectl api-resources` lists them",
               ctl->verb);
        return false;
    }
    if (strchr(ctl->words.at[first], '/')) {
        for (size_t i = first; i < ctl->words.len; i++)
            if (!add_slashed(ctl, ctl->words.at[i], targets)) return false;
        return true;
    }
    if (!add_kinds(ctl, ctl->words.at[first], targets)) return false;
    size_t kinds_len = targets->len;
    if (ctl->words.len == first + 1) return true;
    // TYPE[,TYPE] NAME…: every name of every type.
    target_vec_t named = {0};
    for (size_t i = 0; i < kinds_len; i++)
        for (size_t w = first + 1; w < ctl->words.len; w++)
            vec_push(&named, new_target(ctl, targets->at[i].kind, ctl->words.at[w]));
    vec_done(targets);
    *targets = named;
    // Only actors have a slash in their names: they are addresses.
    bool are_actors = kinds_len == 1 && streq(targets->at[0].kind->name, "Actor");
    for (size_t w = first + 1; w < ctl->words.len && !are_actors; w++)
        if (strchr(ctl->words.at[w], '/')) {
            refuse(
                "there is no need to specify a resource type as a separate argument when passing "
                "arguments in resource/name form (e.g. '%s get resource/<resource_name>' instead "
                "of '%s get resource resource/<resource_name>'",
                "troupectl", "troupectl");
            return false;
        }
    return true;
}

bool targets_parse(ctl_t *ctl, size_t first, targets_t *ret_targets) {
    target_vec_t targets = {0};
    bool ok = read_targets(ctl, first, &targets);
    if (ok) {
        size_t kinds = 0;
        for (size_t i = 0; i < targets.len; i++)
            kinds += i == 0 || targets.at[i].kind != targets.at[i - 1].kind;
        *ret_targets =
            (targets_t){arena_dup(&ctl->arena, targets.at, targets.len * sizeof *targets.at),
                        targets.len, kinds};
    }
    vec_done(&targets);
    return ok;
}

bool target_parse_one(ctl_t *ctl, size_t first, target_t *ret_target) {
    targets_t targets;
    if (!targets_parse(ctl, first, &targets)) return false;
    if (targets.len != 1 || !targets.at[0].name) {
        refuse("%s wants exactly one object, as TYPE NAME or TYPE/NAME", ctl->verb);
        return false;
    }
    *ret_target = targets.at[0];
    return true;
}

// ---- each object -------------------------------------------------------------------------------

bool targets_from_files(ctl_t *ctl, targets_t *ret_targets) {
    wanteds_t wanteds = {0};
    bool ok = manifests_load(ctl, &wanteds);
    target_t *at = ARENA_ARRAY(&ctl->arena, target_t, wanteds.len + 1);
    for (size_t i = 0; i < wanteds.len; i++)
        at[i] = (target_t){wanteds.at[i].kind, or_empty(object_meta_read(wanteds.at[i].obj)->name),
                           wanteds.at[i].ns};
    *ret_targets = (targets_t){at, wanteds.len, wanteds.len};
    vec_done(&wanteds);
    return ok;
}

static int each_of(ctl_t *ctl, const target_t *t, object_fn *fn, void *arg, size_t *count) {
    failure_t failure;
    ProtobufCMessage *one;
    objects_t found = {&one, 1, 0};
    if (!t->name && !ctl->o.all && !ctl->o.selector)
        return refuse("resource(s) were provided, but no name was specified: name them, or use -l "
                      "or --all");
    if (t->name && ctl->o.selector)
        return refuse("name cannot be provided when a selector is specified");
    err_t err = t->name ? ctl_get(ctl, t->kind, t->ns, t->name, &one, &failure)
                        : ctl_list(ctl, t->kind, t->ns, ctl->o.selector, NULL, &found, &failure);
    if (err) return refuse_failure(&failure);
    int worst = 0;
    for (size_t i = 0; i < found.len; i++) {
        const Meta__ObjectMeta *meta = object_meta_read(found.at[i]);
        target_t target = {t->kind, or_empty(meta->name), or_empty(meta->namespace_)};
        int code = fn(ctl, &target, found.at[i], arg);
        if (!worst) worst = code;
    }
    *count += found.len;
    return worst;
}

int ctl_each(ctl_t *ctl, size_t first, object_fn *fn, void *arg, size_t *ret_count) {
    targets_t targets = {0};
    size_t count = 0;
    bool from_files = ctl->o.filenames.len > 0;
    bool ok = from_files ? targets_from_files(ctl, &targets) : targets_parse(ctl, first, &targets);
    int worst = ok ? 0 : EXIT_FAILED;
    for (size_t i = 0; i < targets.len; i++) {
        int code = each_of(ctl, &targets.at[i], fn, arg, &count);
        if (!worst) worst = code;
    }
    if (ret_count)
        *ret_count = count;
    else if (!count && !worst)
        fprintf(stderr, "No resources found\n");
    return worst;
}
