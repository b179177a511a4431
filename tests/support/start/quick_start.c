// quick_start - keeps Criterion from starting libgit2, which reads all certificates of the system.
// That takes 50 ms in the process of each test. Criterion uses libgit2 only to print differences
// for <criterion/new/assert.h>, which no test includes.
int git_libgit2_init(void);
int git_libgit2_shutdown(void);

int git_libgit2_init(void) { return 1; }
int git_libgit2_shutdown(void) { return 0; }
