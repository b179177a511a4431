// C has no way to unwind the stack. With -fexceptions, an exception of C++ runs its cleanups.
extern "C" {
#include "runtime/base/budget_unwind.h"
}

namespace {
struct abandoned {};
} // namespace

bool budget_catch(void (*work)(void *arg), void *arg) {
    try {
        work(arg);
        return true;
    } catch (const abandoned &) {
        return false;
    }
}

void budget_unwind(void) { throw abandoned{}; }
