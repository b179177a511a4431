#include "actors/shared/bundle/bundle.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include "runtime/base/version.h"

typedef struct {
    bool parts, help;
} version_t;

static const option_t options[] = {
    {"parts", 0, OPTION_FLAG, offsetof(version_t, parts), NULL,
     "list the programs and libraries in the single file, with licence and source"},
    {"help", 'h', OPTION_FLAG, offsetof(version_t, help), NULL, "this text"},
    {NULL},
};

static err_t print_parts(why_t *why) {
    enum { PARTS_BYTES_MAX = 1 << 20 };
    if (!bundle_folder())
        return why_set(why, ERR_UNSUPPORTED, "this program is not from the single file");
    CLEANUP(free_charp) char *path = str_printf("%s/share/troupe/parts.tsv", bundle_folder());
    CLEANUP(text_done) text_t parts = TEXT_HEAP;
    err_t err = fs_read(path, PARTS_BYTES_MAX, &parts, why);
    if (err) return err;
    printf("PART\tVERSION\tMAIN LICENCE\tDEBIAN'S SOURCE PACKAGE\n%s\n"
           "All licences of each source package are in %s/share/troupe/licences.\n",
           text_str(&parts), bundle_folder());
    return ERR_OK;
}

err_t cmd_version(int argc, char **argv, why_t *why) {
    version_t version = {0};
    size_t positional_len;
    err_t e = options_parse(options, argc - 1, argv + 1, &version, NULL, 0, &positional_len, why);
    if (e) return e;
    if (version.help)
        return cmd_help("troupe version [--parts]", "Prints this program's version.", options);
    if (version.parts) return print_parts(why);
    printf("troupe %s\n", TROUPE_VERSION);
    if (*version_commit()) printf("commit %s, linux/%s\n", version_commit(), TROUPE_ARCH);
    return ERR_OK;
}
