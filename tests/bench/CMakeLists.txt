# Every bench_x.c is a program of its own: build/release/bin/bench_x. Measured, not tested.
file(GLOB benches CONFIGURE_DEPENDS bench_*.c)
foreach(source ${benches})
    get_filename_component(name ${source} NAME_WE)
    add_executable(${name} EXCLUDE_FROM_ALL ${source})
    target_link_libraries(${name} PRIVATE troupe_flags troupe_actors)
    list(APPEND bench_programs ${name})
endforeach()
# They are clients of the cluster they measure.
foreach(name bench_bind bench_nodes bench_workloads)
    target_sources(${name} PRIVATE control_plane.c simulated_nodes.c)
    target_link_libraries(${name} PRIVATE troupe_shared)
endforeach()
# What our JSON is measured against.
pkg_check_modules(JANSSON IMPORTED_TARGET jansson)
if(JANSSON_FOUND)
    target_link_libraries(bench_codec PRIVATE PkgConfig::JANSSON)
    target_compile_definitions(bench_codec PRIVATE HAVE_JANSSON)
endif()
# The load program of tests/e2e/faults/test_store_history.sh; part of every build.
add_executable(store_load store_load.c ../support/load.c ../support/load_mix.c ../support/load_wire.c)
target_link_libraries(store_load PRIVATE troupe_flags troupe_actors)
# … and of test_store_disk.sh.
add_executable(store_ledger store_ledger.c)
target_link_libraries(store_ledger PRIVATE troupe_flags troupe_shared)
# … and of tests/vm/test_drbd_steps.sh, which copies it to a machine without Troupe's libraries.
add_executable(drbd_steps ../vm/drbd_steps.c)
target_link_libraries(drbd_steps PRIVATE troupe_flags troupe_actors)
target_link_options(drbd_steps PRIVATE -Wl,--as-needed)
add_custom_target(bench DEPENDS ${bench_programs})
