#include "runtime/api/values/pattern_re2.h"
#include <re2/re2.h>

struct pattern_re2 : RE2 {
    using RE2::RE2;
};

static pattern_re2_error_t error_of(const RE2 &re) {
    const char *part = re.error_arg().c_str();
    switch (re.error_code()) {
    case RE2::NoError: return {};
    case RE2::ErrorBadEscape: return {"invalid escape sequence", part};
    case RE2::ErrorBadCharClass: return {"invalid character class", part};
    case RE2::ErrorBadCharRange: return {"invalid character class range", part};
    case RE2::ErrorMissingBracket: return {"missing closing ]", part};
    case RE2::ErrorMissingParen: return {"missing closing )"};
    case RE2::ErrorUnexpectedParen: return {"unexpected )"};
    case RE2::ErrorTrailingBackslash: return {"trailing backslash at end of expression", ""};
    case RE2::ErrorRepeatArgument: return {"missing argument to repetition operator", part};
    case RE2::ErrorRepeatSize: return {"invalid repeat count", part};
    case RE2::ErrorRepeatOp: return {"invalid nested repetition operator", part};
    case RE2::ErrorBadPerlOp: return {"invalid or unsupported Perl syntax", part};
    case RE2::ErrorBadUTF8: return {"invalid UTF-8"};
    case RE2::ErrorBadNamedCapture: return {"invalid named capture", part};
    case RE2::ErrorPatternTooLarge: return {"expression too large", nullptr, true};
    default: return {"regexp/syntax: internal error"};
    }
}

pattern_re2_t *pattern_re2_new(const char *text, size_t bytes_max, pattern_re2_error_t *ret_error) {
    RE2::Options options(RE2::Quiet);
    options.set_max_mem(static_cast<int64_t>(bytes_max));
    options.set_never_capture(true);
    auto *re = new pattern_re2(text, options);
    *ret_error = error_of(*re);
    return re;
}

void pattern_re2_destroy(pattern_re2_t **re) {
    delete *re;
    *re = nullptr;
}

size_t pattern_re2_instructions(const pattern_re2_t *re) {
    return re->ok() ? static_cast<size_t>(re->ProgramSize()) : 0;
}

static thread_local pattern_re2_cost_t search_cost;

// Filling the DFA's cache takes about one step for each of its bytes.
static void on_cache_full(const re2::hooks::DFAStateCacheReset &reset) {
    search_cost.spend(static_cast<size_t>(reset.state_budget));
}

static void on_fallback(const re2::hooks::DFASearchFailure &) {
    search_cost.spend(search_cost.fallback_steps);
}

bool pattern_re2_find(const pattern_re2_t *re, pattern_re2_cost_t cost, const char *text,
                      size_t len, size_t from, size_t *ret_at, size_t *ret_len) {
    re2::hooks::SetDFAStateCacheResetHook(on_cache_full);
    re2::hooks::SetDFASearchFailureHook(on_fallback);
    search_cost = cost;
    re2::StringPiece found;
    if (!re->Match({text, len}, from, len, RE2::UNANCHORED, &found, ret_at ? 1 : 0)) return false;
    if (!ret_at) return true;
    *ret_at = static_cast<size_t>(found.data() - text);
    *ret_len = found.size();
    return true;
}
