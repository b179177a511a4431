# Writes OUT, the C file that names the commit of a build (runtime/base/version.h). It runs in every
# build and changes the file only when the commit has changed.
# scripts/package sets COMMIT in the environment where git is not at hand: its first word is the hash.
if(DEFINED ENV{COMMIT})
    string(REGEX MATCH "^[0-9a-f]+" commit "$ENV{COMMIT}")
elseif(EXISTS ${SOURCE}/.git)
    # Under sudo the folder belongs to another user, whose repository git reads only when told to.
    execute_process(COMMAND git -c safe.directory=${SOURCE} -C ${SOURCE} describe --always --abbrev=8 --exclude=* --dirty=.dirty
        OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(commit)
    string(APPEND VERSION ".g${commit}")
endif()
file(CONFIGURE OUTPUT ${OUT} CONTENT
    "const char build_id_commit[] = \"${commit}\";\nconst char build_id_version[] = \"${VERSION}\";\n")
