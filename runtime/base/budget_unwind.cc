// C has no way to unwind the stack. With -fexceptions, an exception of C++ runs its cleanups.
namespace {
struct abandoned {};
} // namespace

extern "C" bool budget_catch(void (*work)(void *arg), void *arg) {
    try {
        work(arg);
        return true;
    } catch (const abandoned &) { return false; }
}

extern "C" [[noreturn]] void budget_unwind(void) { throw abandoned{}; }
