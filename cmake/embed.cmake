# troupe_embed(TARGET TABLE FILE...) compiles files into a library, as a table of runtime/base/embedded.h.
function(troupe_embed target table)
    set(source ${CMAKE_BINARY_DIR}/${table}.c)
    set(arrays)
    set(rows)
    foreach(file ${ARGN})
        cmake_path(GET file FILENAME name)
        cmake_path(RELATIVE_PATH file BASE_DIRECTORY ${CMAKE_BINARY_DIR})
        string(MAKE_C_IDENTIFIER file_${name} array)
        string(APPEND arrays "static const uint8_t ${array}[] = {\n#embed \"${file}\" suffix(,)\n0};\n")
        string(APPEND rows "    {\"${name}\", {${array}, sizeof ${array} - 1}},\n")
    endforeach()
    file(CONFIGURE OUTPUT ${source} CONTENT
        "#include \"runtime/base/embedded.h\"\n${arrays}const embedded_file_t ${table}[] = {\n${rows}    {}};\n")
    target_sources(${target} PRIVATE ${source})
endfunction()

set(configs troupe.service all-in-one.yaml all-in-one-master.yaml all-in-one-processes.yaml
    cluster-master.yaml cluster-worker.yaml cluster-witness.yaml)
list(TRANSFORM configs PREPEND ${CMAKE_SOURCE_DIR}/configs/)
troupe_embed(troupe_actors embedded_configs ${configs})

file(GLOB page CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/cli/troupectl/ui/page/*)
list(FILTER page EXCLUDE REGEX "/(package\\.json|types\\.js)$") # only for the checks
troupe_embed(cli_troupectl embedded_page ${page})
