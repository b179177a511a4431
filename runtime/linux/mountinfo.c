#include "runtime/linux/mountinfo.h"

enum { OCTAL = 8, DECIMAL = 10 };

// The kernel writes spaces, tabs, line ends and backslashes as "\040".
static const char *unescape(char *path) {
    char *to = path;
    for (const char *from = path; *from; from++) {
        const bool is_escape = *from == '\\' && strspn(from + 1, "01234567") >= 3;
        *to++ =
            (char)(is_escape ? strtol((char[]){from[1], from[2], from[3], 0}, NULL, OCTAL) : *from);
        if (is_escape) from += 3;
    }
    *to = 0;
    return path;
}

// ID PARENT MAJOR:MINOR SOURCE POINT OPTIONS [TAG…] - TYPE …
bool mountinfo_parse(char *line, mountinfo_t *ret_mount) {
    enum { ID, PARENT, DEVICE, SOURCE, POINT, OPTIONS, FIELDS };
    char *fields[FIELDS];
    for (size_t i = 0; i < FIELDS; i++) fields[i] = strsep(&line, " ");
    if (!fields[OPTIONS]) return false;
    *ret_mount = (mountinfo_t){.id = strtoull(fields[ID], NULL, DECIMAL),
                               .device = fields[DEVICE],
                               .source = unescape(fields[SOURCE]),
                               .point = unescape(fields[POINT]),
                               .is_read_only = has_prefix(fields[OPTIONS], "ro")};
    for (const char *tag; (tag = strsep(&line, " ")) && !streq(tag, "-");)
        ret_mount->is_shared |= has_prefix(tag, "shared:");
    return true;
}

mountinfo_reader_t mountinfo_open(const char *path) {
    return (mountinfo_reader_t){.file = fopen(path, "re")};
}

bool mountinfo_next(mountinfo_reader_t *reader, mountinfo_t *ret_mount) {
    while (reader->file && getline(&reader->line, &reader->line_bytes, reader->file) > 0)
        if (mountinfo_parse(reader->line, ret_mount)) return true;
    return false;
}

bool mountinfo_is_at_end(const mountinfo_reader_t *reader) {
    return reader->file && feof(reader->file);
}

void mountinfo_done(mountinfo_reader_t *reader) {
    if (reader->file) (void)fclose(reader->file);
    free(reader->line);
    *reader = (mountinfo_reader_t){0};
}
