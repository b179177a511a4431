// svg - writes an SVG drawing, shape by shape. Pure.
//
//     svg_begin(&out, 400, 200, "A cluster");
//     svg_box(&out, (svg_box_t){10, 10, 100, 40}, "api", "apiserver/m1: ready");
//     svg_text(&out, 20, 35, "", "apiserver");
//     svg_end(&out);
//
// Shapes have classes instead of colours. The drawing brings a style sheet with a light and a dark
// set of colours; the viewer's setting chooses. Sizes are in pixels. Text may be any bytes: it is
// escaped, and what XML does not allow is replaced.
#pragma once
#include "runtime/base/text.h"

// Classes of boxes: "page", "frame", "process", and for the roles of actors "api", "control",
// "storage", "node", "other". Added to them: "leads" (thick border), "failed" (red, dashed border).
// Classes of text: "title", "small", "quiet", "middle" (centred at x), "slow" (orange), "label"
// (covers lines behind it). Classes of lines: "link", "life", "arrow", "answer" (dashed), "slow".
typedef struct {
    int x, y, width, height;
} svg_box_t;

void svg_begin(text_t *out, int width, int height, const char *title);
void svg_end(text_t *out);
// `tip` is shown when the mouse is over the box; NULL: none.
void svg_box(text_t *out, svg_box_t box, const char *classes, const char *tip);
void svg_text(text_t *out, int x, int y, const char *classes, const char *text);
// A curve that leaves and arrives vertically; between two points of one height it hangs below them.
void svg_curve(text_t *out, int x1, int y1, int x2, int y2, const char *classes);
// A straight line; of class "arrow" with a head at its second end.
void svg_line(text_t *out, int x1, int y1, int x2, int y2, const char *classes, const char *tip);

// Actors have the same order and colours in all drawings: the role's place, and the class of its
// box.
size_t svg_role_rank(const char *role);
const char *svg_role_class(const char *role);

// An upper bound for the width of text: fonts differ between viewers.
int svg_text_width(const char *text, int font_px);
// The text itself, or as much of it as fits, with "…". In the arena.
const char *svg_text_fit(arena_t *arena, const char *text, int font_px, int width);
