# Writes OUT, the C file that names the commit of a build (runtime/base/version.h). It runs in every
# build and changes the file only when the commit has changed.
# scripts/package sets COMMIT in the environment where git is not at hand: its first word is the hash.
if(DEFINED ENV{COMMIT})
    string(REGEX MATCH "^[0-9a-f]+" commit "$ENV{COMMIT}")
elseif(EXISTS ${SOURCE}/.git)
    set(git git --no-optional-locks -C ${SOURCE}) # under sudo, git must not write the user's index
    execute_process(COMMAND ${git} rev-parse --short=8 HEAD OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
    execute_process(COMMAND ${git} status --porcelain --untracked-files=no OUTPUT_VARIABLE changes ERROR_QUIET)
    if(commit AND changes)
        string(APPEND commit .dirty)
    endif()
endif()
if(commit)
    string(APPEND VERSION ".g${commit}")
endif()
file(CONFIGURE OUTPUT ${OUT} CONTENT
    "const char build_id_commit[] = \"${commit}\";\nconst char build_id_version[] = \"${VERSION}\";\n")
