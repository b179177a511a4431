# One libFuzzer program per fuzz_*.c (clang; the fuzz preset). Seeds lie in corpus/<name>:
#     cmake --preset fuzz && cmake --build build/fuzz --target fuzz_json
#     build/fuzz/fuzz/fuzz_json -max_total_time=60 /tmp/json tests/fuzz/corpus/json
# With another preset the same targets are linked with replay.c in place of libFuzzer.
file(GLOB fuzz_targets CONFIGURE_DEPENDS fuzz_*.c)
add_custom_target(fuzz_targets)
foreach(source ${fuzz_targets})
    get_filename_component(name ${source} NAME_WE)
    add_executable(${name} EXCLUDE_FROM_ALL ${source})
    target_include_directories(${name} PRIVATE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/tests)
    target_link_libraries(${name} PRIVATE troupe_flags troupe_actors)
    if(name STREQUAL "fuzz_template")
        target_link_libraries(${name} PRIVATE cli_troupectl)
    endif()
    set_source_files_properties(${source} PROPERTIES COMPILE_OPTIONS -Wno-missing-prototypes)
    if(TROUPE_FUZZ)
        target_link_options(${name} PRIVATE -fsanitize=fuzzer)
        set_target_properties(${name} PROPERTIES EXCLUDE_FROM_ALL OFF)
    else()
        target_sources(${name} PRIVATE replay.c)
    endif()
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/fuzz)
    add_dependencies(fuzz_targets ${name})
endforeach()
