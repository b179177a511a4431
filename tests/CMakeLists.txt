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

file(GLOB support CONFIGURE_DEPENDS support/*.c support/drbd/*.c support/volumes/*.c)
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
# mold links the test programs in a fifth of the time. Builds with a sanitizer use it for all programs.
include(CheckLinkerFlag)
check_linker_flag(C -fuse-ld=mold LINKER_IS_MOLD)
set(long_tests test_simulate test_simulate_canaries test_simulate_shrink test_simulate_jobs
    test_store_cluster test_raft_sim)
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
    file(STRINGS ${source} of_program REGEX "^#include \"cli/" LIMIT_COUNT 1)
    file(RELATIVE_PATH place ${CMAKE_CURRENT_SOURCE_DIR} ${source})
    if("${place} ${of_program}" MATCHES "cli/([a-z]+)/")
        target_link_libraries(${name} PRIVATE cli_${CMAKE_MATCH_1})
    endif()
    target_compile_definitions(${name} PRIVATE SOURCE_DIR="${CMAKE_SOURCE_DIR}")
    # A test's own code compiles four times faster so. The code under test is optimised and fully checked.
    if(source MATCHES "/unit/")
        target_compile_options(${name} PRIVATE -O0 -U_FORTIFY_SOURCE -fno-sanitize=undefined
            -fno-sanitize-address-use-after-scope)
    endif()
    # Criterion finds tests by their section, which nobody refers to: collected, none would run.
    target_link_options(${name} PRIVATE -Wl,--no-gc-sections)
    if(LINKER_IS_MOLD AND CMAKE_BUILD_TYPE STREQUAL "RelWithDebInfo")
        target_link_options(${name} PRIVATE -fuse-ld=mold -Wl,--no-threads,--build-id=none,-z,nopack-relative-relocs)
    endif()
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
    # Deadlines catch what hangs: no test is slow enough for them, also on a busy machine.
    set(timeout_s 180)
    if(name IN_LIST long_tests)
        set(timeout_s 1500)
    endif()
    add_test(NAME ${name} COMMAND ${name} -j1 --timeout ${timeout_s})
    set_tests_properties(${name} PROPERTIES TIMEOUT 360
        ENVIRONMENT "ASAN_OPTIONS=detect_leaks=1;UBSAN_OPTIONS=print_stacktrace=1")
endforeach()

# Only `scripts/test --all` runs the long tests. They count virtual time, so their limit only catches a hang.
set_tests_properties(${long_tests} PROPERTIES LABELS all TIMEOUT 3000)
function(add_short_form name seeds)
    add_test(NAME ${name}_short COMMAND ${name} -j1 --timeout 180)
    set_tests_properties(${name}_short PROPERTIES TIMEOUT 360 COST 60 ENVIRONMENT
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
