#include "runtime/format/svg.h"
#include "runtime/base/utf8.h"
#include "runtime/format/xml.h"

enum {
    SVG_RADIUS = 6,
    SVG_SAG = 30,
    SVG_CHARACTER_PERCENT = 62
}; // mean width of a character, of the font's size

// Roles of actors in the order in which they are drawn, each with its colour.
static const char *const svg_roles[][2] = {
    {"gateway", "api"},         {"apiserver", "api"},     {"scheduler", "control"},
    {"controllers", "control"}, {"informers", "control"}, {"chaos", "control"},
    {"store", "storage"},       {"disk", "storage"},      {"kubelet", "node"},
    {"proxy", "node"},          {"dns", "node"},
};

// The dark colours repeat each class of the light ones: viewers differ in what CSS they know, and
// variables are not among what all have.
static const char svg_style[] =
    "<style>\n"
    "text{font:13px system-ui,-apple-system,\"Segoe UI\",Roboto,\"DejaVu Sans\",sans-serif;"
    "fill:#1f2328}\n"
    "text.title{font-weight:600}text.small{font-size:11px}text.quiet{fill:#59636e}"
    "text.middle{text-anchor:middle}text.slow{fill:#b04a00;font-weight:600}"
    "text.label{paint-order:stroke;stroke:#ffffff;stroke-width:4px}\n"
    "rect{stroke-width:1}.page{fill:#ffffff;stroke:#d1d9e0}.frame{fill:#f4f6f8;stroke:#c4ccd4}"
    ".process{fill:#ffffff;stroke:#8c959f}\n"
    ".api{fill:#dcebff;stroke:#4a86d8}.control{fill:#ece2ff;stroke:#8a63d2}"
    ".storage{fill:#ffecc7;stroke:#c08a1e}.node{fill:#d9f2e0;stroke:#3c9a5f}"
    ".other{fill:#eceff2;stroke:#8c959f}\n"
    "rect.leads{stroke-width:2.5}rect.failed{stroke:#d1242f;stroke-width:2;"
    "stroke-dasharray:4 2}\n"
    ".link,.life,.arrow{fill:none;stroke:#6e7781;stroke-width:1.5}.life{stroke:#c4ccd4}"
    ".answer{stroke-dasharray:5 3}.arrow.slow{stroke:#b04a00}.head{fill:#6e7781}\n"
    "@media (prefers-color-scheme:dark){\n"
    "text{fill:#e6edf3}text.quiet{fill:#9198a1}text.slow{fill:#ffa657}"
    "text.label{stroke:#0d1117}\n"
    ".page{fill:#0d1117;stroke:#3d444d}.frame{fill:#161b22;stroke:#3d444d}"
    ".process{fill:#0d1117;stroke:#6e7681}\n"
    ".api{fill:#12294a;stroke:#4a86d8}.control{fill:#2b1f4d;stroke:#8a63d2}"
    ".storage{fill:#3d2c05;stroke:#c08a1e}.node{fill:#0f3320;stroke:#3c9a5f}"
    ".other{fill:#21262d;stroke:#6e7681}\n"
    "rect.failed{stroke:#f85149}\n"
    ".link,.arrow{stroke:#9198a1}.life{stroke:#3d444d}.arrow.slow{stroke:#ffa657}"
    ".head{fill:#9198a1}\n"
    "}\n"
    "</style>\n";

static void add_tip_and_close(text_t *out, const char *element, const char *tip) {
    if (!tip) {
        text_add(out, "/>\n");
        return;
    }
    text_add(out, "><title>");
    xml_add_text(out, tip);
    text_addf(out, "</title></%s>\n", element);
}

void svg_begin(text_t *out, int width, int height, const char *title) {
    text_addf(out,
              "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" "
              "viewBox=\"0 0 %d %d\" role=\"img\">\n<title>",
              width, height, width, height);
    xml_add_text(out, title);
    text_add(out, "</title>\n");
    text_add(out, svg_style);
    text_add(out, "<defs><marker id=\"head\" viewBox=\"0 0 8 8\" refX=\"8\" refY=\"4\" "
                  "markerWidth=\"7\" markerHeight=\"7\" orient=\"auto\"><path class=\"head\" "
                  "d=\"M0 0L8 4L0 8z\"/></marker></defs>\n");
    svg_box(out, (svg_box_t){0, 0, width, height}, "page", NULL);
}

void svg_end(text_t *out) { text_add(out, "</svg>\n"); }

void svg_box(text_t *out, svg_box_t box, const char *classes, const char *tip) {
    // Half a pixel: a border of one pixel covers one row of pixels, not two halves.
    text_addf(out, "<rect class=\"%s\" x=\"%d.5\" y=\"%d.5\" width=\"%d\" height=\"%d\" rx=\"%d\"",
              classes, box.x, box.y, box.width - 1, box.height - 1, SVG_RADIUS);
    add_tip_and_close(out, "rect", tip);
}

void svg_text(text_t *out, int x, int y, const char *classes, const char *text) {
    text_addf(out, "<text x=\"%d\" y=\"%d\"", x, y);
    if (*classes) text_addf(out, " class=\"%s\"", classes);
    text_add(out, ">");
    xml_add_text(out, text);
    text_add(out, "</text>\n");
}

void svg_curve(text_t *out, int x1, int y1, int x2, int y2, const char *classes) {
    int middle = y1 == y2 ? y1 + SVG_SAG : (y1 + y2) / 2;
    text_addf(out, "<path class=\"%s\" d=\"M%d %dC%d %d %d %d %d %d\"/>\n", classes, x1, y1, x1,
              middle, x2, middle, x2, y2);
}

void svg_line(text_t *out, int x1, int y1, int x2, int y2, const char *classes, const char *tip) {
    text_addf(out, "<path class=\"%s\" d=\"M%d %dL%d %d\"", classes, x1, y1, x2, y2);
    if (has_prefix(classes, "arrow")) text_add(out, " marker-end=\"url(#head)\"");
    add_tip_and_close(out, "path", tip);
}

size_t svg_role_rank(const char *role) {
    size_t rank = 0;
    while (rank < LENGTH_OF(svg_roles) && !streq(svg_roles[rank][0], role)) rank++;
    return rank;
}

const char *svg_role_class(const char *role) {
    size_t rank = svg_role_rank(role);
    return rank < LENGTH_OF(svg_roles) ? svg_roles[rank][1] : "other";
}

static size_t characters(const char *text) {
    size_t count = 0;
    for (size_t left = strlen(text), step; left > 0; text += step, left -= step, count++)
        utf8_at(text, left, &step);
    return count;
}

int svg_text_width(const char *text, int font_px) {
    return (int)characters(text) * font_px * SVG_CHARACTER_PERCENT / 100 + 1;
}

const char *svg_text_fit(arena_t *arena, const char *text, int font_px, int width) {
    if (svg_text_width(text, font_px) <= width) return text;
    size_t len = 0, left = strlen(text), fitting = 0;
    while (left > 0) {
        size_t step;
        utf8_at(text + len, left, &step);
        int needed = (int)(fitting + 2) * font_px * SVG_CHARACTER_PERCENT / 100 + 1;
        if (needed > width) break;
        len += step;
        left -= step;
        fitting++;
    }
    return arena_printf(arena, "%.*s…", (int)len, text);
}
