#include "cli/dev/explore/run_report.h"
#include "actors/shared/chaos/write_faults.h"
#include "runtime/format/xml.h"

enum { LINES_BEFORE_FAULT = 2, LINES_AFTER_FAULT = 5, CONCERNED_MAX = 6, SYMPTOMS_SHOWN = 6 };
enum { FIELDS_SHOWN = 4, OUTPUT_BEFORE_FAULT = 3, OUTPUT_AFTER_FAULT = 6 };

// ---- the story ----------------------------------------------------------------------------------
static const struct {
    uint32_t bit;
    const char *text;
} fault_texts[] = {
    {FAULT_BIT(CONFLICT), "another client has just set the annotation " EXPLORE_ANNOTATION},
    {FAULT_BIT(LOST), "the write is stored, but the program gets 504"},
    {FAULT_BIT(LATE), "from here on the watches of this resource are late"},
    {FAULT_BIT(EXPIRED), "from here on the watches of this resource are late, and then expire"},
    {FAULT_BIT(KILL), "the write is stored, and the program is killed before the answer"},
    {FAULT_BIT(REFUSED), "the write is not stored, and the program gets 500"},
    {FAULT_BIT(CRASH), "the program is killed, and the write is not stored"},
    {FAULT_BIT(BEHIND), "the server that is behind has not seen this write"},
};

static bool is_fault(const run_line_t *line) {
    return line->write ? line->write->faults != 0 : line->is_fault;
}

// Looks for a fault in the step of line `at`, within `reach` lines of that line's sort: output, or
// all others. `direction` is 1 or -1.
static bool finds_fault(const run_record_t *run, size_t at, int direction, size_t reach) {
    const run_line_t *from = &run->story.at[at];
    for (size_t i = at; i < run->story.len && run->story.at[i].step == from->step;
         i += (size_t)direction) {
        if (run->story.at[i].is_output == from->is_output && !reach--) return false;
        if (is_fault(&run->story.at[i])) return true;
    }
    return false;
}

static bool is_near_fault(const run_record_t *run, size_t at) {
    const bool is_output = run->story.at[at].is_output;
    return finds_fault(run, at, -1, is_output ? OUTPUT_AFTER_FAULT : LINES_AFTER_FAULT + 1) ||
           finds_fault(run, at, 1, is_output ? OUTPUT_BEFORE_FAULT : LINES_BEFORE_FAULT + 1);
}

static bool has_fact(const object_facts_t *object, const object_fact_t *fact) {
    for (size_t i = 0; i < object->facts_len; i++)
        if (streq(object->facts[i].path, fact->path) && streq(object->facts[i].value, fact->value))
            return true;
    return false;
}

static void find_fields(const object_facts_t *object, const object_facts_t *other, map_t *paths) {
    for (const object_fact_t *f = object->facts; f < object->facts + object->facts_len; f++)
        if (!object_path_is_named(f->path) && !has_fact(other, f)) map_put(paths, f->path, paths);
}

// Prints the fields that an update has changed.
static void print_fields(text_t *out, const run_record_t *run, int64_t revision) {
    CLEANUP(map_done) map_t paths = {.borrows_keys = true};
    for (const run_change_t *c = run->changes.at; c < run->changes.at + run->changes.len; c++) {
        if (c->revision != revision || !c->object || !c->before) continue;
        find_fields(c->object, c->before, &paths);
        find_fields(c->before, c->object, &paths);
    }
    const char **sorted = map_sorted_keys(&paths);
    for (size_t i = 0; i < map_len(&paths) && i <= FIELDS_SHOWN; i++)
        text_addf(out, "%s%s", i ? ", " : ": ", i < FIELDS_SHOWN ? sorted[i] : "…");
    free((void *)sorted);
}

static bool is_repeated(const run_line_t *line, const run_line_t *next) {
    const Explore__Write *a = line->write, *b = next->write;
    return b && !a->faults && !b->faults && a->code == b->code && a->is_change == b->is_change &&
           streq(a->verb, b->verb) && streq(a->resource, b->resource) &&
           streq(a->namespace_, b->namespace_) && streq(a->name, b->name);
}

static void print_write(text_t *out, const run_record_t *run, const Explore__Write *w,
                        size_t times) {
    text_addf(out, "        %s %s %s%s%s", w->verb, w->resource, w->namespace_,
              *w->namespace_ && *w->name ? "/" : "", w->name);
    if (w->code) text_addf(out, ": %d", w->code);
    if (!w->code && !w->is_change) text_add(out, ": no change");
    if (w->is_change) print_fields(out, run, w->revision);
    if (times > 1) text_addf(out, " (%zu times)", times);
    text_addc(out, '\n');
    for (size_t i = 0; i < LENGTH_OF(fault_texts); i++)
        if (w->faults & fault_texts[i].bit) text_addf(out, "      ! %s\n", fault_texts[i].text);
}

static void print_skipped(text_t *out, size_t *skipped) {
    if (*skipped) text_addf(out, "        … %zu more write%s\n", *skipped, *skipped > 1 ? "s" : "");
    *skipped = 0;
}

// Returns the first of the last few writes that have changed the symptom's resource.
static size_t first_concerned(const run_record_t *run, const symptom_t *symptom) {
    size_t at = run->story.len;
    for (size_t found = 0; at > 0 && found < CONCERNED_MAX;) {
        const Explore__Write *write = run->story.at[--at].write;
        found += write && write->is_change && has_prefix(write->resource, symptom->resource);
    }
    return at;
}

void run_report_story(text_t *out, const run_record_t *run, const symptom_t *first) {
    const size_t concerned = first_concerned(run, first);
    size_t skipped = 0;
    for (size_t i = 0, times; i < run->story.len; i += times) {
        const run_line_t *line = &run->story.at[i];
        const Explore__Write *write = line->write;
        times = 1;
        if (line->is_output && !is_near_fault(run, i)) continue;
        while (write && i + times < run->story.len && is_repeated(line, line + times)) times++;
        if (write && !is_near_fault(run, i) &&
            (i + times <= concerned || !write->is_change ||
             !has_prefix(write->resource, first->resource))) {
            skipped += times;
            continue;
        }
        print_skipped(out, &skipped);
        if (write)
            print_write(out, run, write, times);
        else if (line->is_output)
            text_addf(out, "        > %s\n", line->text);
        else
            text_addf(out, "%s%s\n", line->is_fault ? "      ! " : "    ", line->text);
    }
    print_skipped(out, &skipped);
}

void run_report_symptoms(text_t *out, const symptoms_t *symptoms) {
    for (size_t i = 0; i < symptoms->len && i < SYMPTOMS_SHOWN; i++)
        text_addf(out, "    %s\n", symptoms->at[i].text);
    if (symptoms->len > SYMPTOMS_SHOWN)
        text_addf(out, "    … %zu more\n", symptoms->len - SYMPTOMS_SHOWN);
}

// ---- JUnit --------------------------------------------------------------------------------------
static void print_case(text_t *out, const run_result_t *result) {
    text_add(out, "  <testcase classname=\"explore\" name=\"");
    xml_add_text(out, result->name);
    text_addf(out, "\" time=\"%.3f\">", (double)result->duration_ms / 1000);
    if (result->failure) {
        text_add(out, "<failure message=\"");
        xml_add_text(out, result->failure);
        text_add(out, "\">");
        xml_add_lines(out, result->details);
        text_add(out, "</failure>");
    } else if (result->is_skipped) {
        text_add(out, "<skipped message=\"the fault was not reached\"/>");
    }
    text_add(out, "</testcase>\n");
}

void run_report_junit(text_t *out, const run_result_t *results, size_t len) {
    size_t failures = 0, skipped = 0;
    for (size_t i = 0; i < len; i++) {
        failures += results[i].failure != NULL;
        skipped += !results[i].failure && results[i].is_skipped;
    }
    text_addf(out,
              "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"troupe dev explore\" "
              "tests=\"%zu\" failures=\"%zu\" skipped=\"%zu\">\n",
              len, failures, skipped);
    for (size_t i = 0; i < len; i++) print_case(out, &results[i]);
    text_add(out, "</testsuite>\n");
}
