#include "actors/shared/previous/sentences.h"
#include "runtime/base/text.h"

// Returns what follows these words in the sentence, or nullptr.
static const char *previous_after(const char *sentence, const char *words) {
    const char *found = strstr(or_empty(sentence), words);
    return found ? found + strlen(words) + strspn(found + strlen(words), " ") : nullptr;
}

const char *previous_grant(const char *message) {
    static const char *const starts[] = {"each node serves", "each node shares",
                                         "announced by node", "no node has a ready endpoint yet"};
    for (size_t i = 0; i < LENGTH_OF(starts); i++)
        if (has_prefix(or_empty(message), starts[i])) return previous_after(message, starts[i]);
    return nullptr;
}

const char *previous_taken_ports(const char *message) {
    return previous_after(message, "another program has these ports:");
}

const char *previous_not_ready_reason(const char *message) {
    if (has_prefix(or_empty(message), "node is shutting down")) return "KubeletShuttingDown";
    if (has_prefix(or_empty(message), "container runtime not ready")) return "RuntimeNotReady";
    return nullptr;
}

const char *previous_copy_reason(const char *problem) {
    problem = or_empty(problem);
    if (has_prefix(problem, "its disk of the volumes does not answer")) return "DiskHangs";
    if (has_prefix(problem, "the files of its copy are missing")) return "FilesMissing";
    if (has_prefix(problem, "the sync of the second copy breaks off")) return "SyncBreaks";
    if (has_prefix(problem, "its disk has gone back to an older image")) return "GoneBack";
    return nullptr;
}

const char *previous_strike_reason(const char *message) {
    message = or_empty(message);
    if (streq(message, "its outcome is unknown")) return "Unanswered";
    if (has_suffix(message, "it was cleared, or lost with its process")) return "Cleared";
    if (has_prefix(message, "shortened from ")) return "Shortened";
    return nullptr;
}

bool previous_is_twin_refusal(const char *why) {
    return has_suffix(or_empty(why), "do two machines have its key?");
}
