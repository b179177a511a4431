# The fuzz preset builds the fuzz targets only.
add_subdirectory(fuzz)
if(TROUPE_FUZZ)
    return()
endif()

# tests/unit mirrors the tree: store/mvcc/mvcc.c is tested by tests/unit/store/mvcc/test_mvcc.c,
# one binary per file. `ctest -R mvcc` runs it.
# Criterion does not start under ThreadSanitizer: there tests get a small stand-in of it, those with
# parameters are left out.
if(NOT TROUPE_SANITIZE STREQUAL "thread")
    add_library(quick_start OBJECT support/start/quick_start.c)
    add_library(quick_criterion INTERFACE)
    target_link_libraries(quick_criterion INTERFACE criterion $<TARGET_OBJECTS:quick_start>)
    set(test_framework quick_criterion)
else()
    add_library(plain_criterion STATIC support/plain/plain.c)
    target_include_directories(plain_criterion PUBLIC support/plain)
    set(test_framework plain_criterion)
endif()

file(GLOB support CONFIGURE_DEPENDS support/*.c support/drbd/*.c)
if(support)
    add_library(test_support STATIC ${support})
    target_link_libraries(test_support PUBLIC troupe_actors ${test_framework} PRIVATE troupe_flags)
    set(test_libs test_support)
endif()

# Who only wants the programs does not wait for them: a release has its tests made by --target unit_tests.
set(when)
if(NOT TROUPE_SANITIZE)
    set(when EXCLUDE_FROM_ALL)
endif()
add_custom_target(unit_tests)
file(GLOB_RECURSE unit_tests CONFIGURE_DEPENDS unit/test_*.c sim/test_*.c tidy/test_*.c)
foreach(source ${unit_tests})
    get_filename_component(name ${source} NAME_WE)
    file(STRINGS ${source} parameterized REGEX "^ParameterizedTest|criterion/(parameterized|new)" LIMIT_COUNT 1)
    if(parameterized AND TROUPE_SANITIZE STREQUAL "thread")
        continue()
    endif()
    add_executable(${name} ${when} ${source})
    add_dependencies(unit_tests ${name})
    target_include_directories(${name} PRIVATE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/tests)
    target_link_libraries(${name} PRIVATE troupe_flags ${test_libs} troupe_actors ${test_framework})
    if(source MATCHES "/unit/cli/([a-z]+)/")
        target_link_libraries(${name} PRIVATE cli_${CMAKE_MATCH_1})
    elseif(name MATCHES "^test_simulate") # what it tests is a verb
        target_link_libraries(${name} PRIVATE cli_troupe)
    endif()
    target_compile_definitions(${name} PRIVATE SOURCE_DIR="${CMAKE_SOURCE_DIR}")
    # A test's own code compiles four times faster so. The code under test is optimised and fully checked.
    if(source MATCHES "/unit/")
        target_compile_options(${name} PRIVATE -O0 -U_FORTIFY_SOURCE -fno-sanitize=undefined
            -fno-sanitize-address-use-after-scope)
    endif()
    # Criterion finds tests by their section, which nobody refers to: collected, none would run.
    target_link_options(${name} PRIVATE -Wl,--no-gc-sections)
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
    # Deadlines catch what hangs: no test is slow enough for them, also on a busy machine.
    add_test(NAME ${name} COMMAND ${name} -j1 --timeout 180)
    set_tests_properties(${name} PROPERTIES TIMEOUT 360
        ENVIRONMENT "ASAN_OPTIONS=detect_leaks=1;UBSAN_OPTIONS=print_stacktrace=1")
endforeach()

# `scripts/test --all` runs the long tests, and leaves out their short forms with fewer seeds.
set_tests_properties(test_simulate test_simulate_canaries test_simulate_shrink test_simulate_jobs
    PROPERTIES LABELS all)
function(add_short_form name seeds)
    set_tests_properties(${name} PROPERTIES LABELS all)
    add_test(NAME ${name}_short COMMAND ${name} -j1 --timeout 180)
    set_tests_properties(${name}_short PROPERTIES LABELS short TIMEOUT 360 COST 60 ENVIRONMENT
        "ASAN_OPTIONS=detect_leaks=1;UBSAN_OPTIONS=print_stacktrace=1;TROUPE_SIM_SEEDS=${seeds}")
endfunction()
add_short_form(test_store_cluster 8)
add_short_form(test_raft_sim 50)
# A fresh clone knows no durations. Without this order a long test could start last.
set_tests_properties(test_simulate_canaries test_simulate_shrink test_simulate test_store_cluster
    test_commands test_raft_sim PROPERTIES COST 60)

# Runs the program itself.
add_dependencies(test_commands troupectl)

add_subdirectory(bench)

# The pictures of the docs are those that the programs draw.
if(NOT TROUPE_SANITIZE STREQUAL "thread")
    add_test(NAME drawings COMMAND ${CMAKE_SOURCE_DIR}/scripts/drawings --check)
    set_tests_properties(drawings PROPERTIES ENVIRONMENT "TROUPE_BIN=$<TARGET_FILE_DIR:troupe>" TIMEOUT 120)
endif()

# Words and names in docs, messages and new files; folders; the table of a pod's fields.
add_test(NAME tidy_words COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy/words.py)
add_test(NAME tidy_layout COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy/layout.py)
add_test(NAME tidy_links COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy/links.py)
add_test(NAME tidy_features COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy/features.py)
add_test(NAME tidy_fields COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy/fields.py)
# Calls that give a library foreign bytes; calls by path in the code of a node.
add_test(NAME tidy_libraries COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/tidy/libraries.py)
add_test(NAME tidy_paths COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy/paths.py)
# The manual's list of metrics, and those in the alert rules and the dashboard.
add_test(NAME tidy_metrics COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy/metrics.py)
# The generator of the side table.
add_test(NAME tidy_schemas COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy/schemas.py)
# The generator of the fields' descriptions.
add_test(NAME tidy_descriptions COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy/descriptions.py)
