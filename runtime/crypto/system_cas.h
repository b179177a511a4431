// system_cas - finds the file with the CAs that this machine trusts. Distributions differ in its
// path, and GnuTLS knows only that of the distribution on which it was built.
#pragma once

// Returns the first of the usual files that exists; NULL: there is none.
const char *system_cas_file(void);
