# One static library per layer; includes run one way: proto -> runtime -> store -> actors -> cli.
# tests/tidy holds every file to it.
add_library(troupe_flags INTERFACE)
target_compile_options(troupe_flags INTERFACE
    -Wall -Wextra -Wshadow -Wpointer-arith
    "$<$<COMPILE_LANGUAGE:C>:-Wstrict-prototypes;-Wmissing-prototypes>"
    -Wvla -Wwrite-strings -Wimplicit-fallthrough -Wno-unused-parameter -Wno-missing-field-initializers
    -Wformat=2 -Wno-format-nonliteral
    # gcc builds what runs and is the judge; clang only fuzzes.
    "$<$<C_COMPILER_ID:GNU>:-Werror;-Wno-format-truncation>")

function(troupe_layer name)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${ARGN})
    if(sources)
        add_library(${name} STATIC ${sources})
        target_link_libraries(${name} PRIVATE troupe_flags)
        set(scope PUBLIC)
    else()
        add_library(${name} INTERFACE)
        set(scope INTERFACE)
    endif()
    target_include_directories(${name} ${scope} ${CMAKE_SOURCE_DIR})
endfunction()

# Generated code needs no tables of lines, and its static arrays need no names.
if(CMAKE_BUILD_TYPE STREQUAL "RelWithDebInfo" AND CMAKE_C_COMPILER_ID STREQUAL "GNU")
    foreach(library proto_k8s proto_troupe)
        target_compile_options(${library} PRIVATE -g0)
        add_custom_command(TARGET ${library} POST_BUILD COMMAND ${CMAKE_STRIP} --discard-all $<TARGET_FILE:${library}>)
    endforeach()
endif()

# Simulations spend most of their time in these folders.
file(GLOB hot_sources runtime/base/*.c runtime/actor/*.c runtime/sim/*.c runtime/api/message/*.c store/raft/*.c)
set_source_files_properties(${hot_sources} PROPERTIES COMPILE_OPTIONS $<$<CONFIG:Debug>:-O1>)

# A library of its own, so that the compiler options of RE2 and Abseil reach no C file.
troupe_layer(pattern_re2 ${CMAKE_SOURCE_DIR}/runtime/api/values/pattern_re2.cc)
target_link_libraries(pattern_re2 PRIVATE PkgConfig::RE2)

troupe_layer(troupe_runtime ${CMAKE_SOURCE_DIR}/runtime/*.c ${CMAKE_SOURCE_DIR}/runtime/base/*.cc
    ${CMAKE_SOURCE_DIR}/runtime/format/*.cc)
target_link_libraries(troupe_runtime PUBLIC proto_troupe proto_k8s PkgConfig::CZMQ PkgConfig::ZMQ
    PkgConfig::YAML PkgConfig::NGHTTP2 PkgConfig::GNUTLS pattern_re2 PkgConfig::MNL PkgConfig::MICROHTTPD
    PkgConfig::ZLIB PkgConfig::ISAL PkgConfig::SECCOMP ${WSLAY} Threads::Threads m)

macro(troupe_scope_of name scope_var)
    get_target_property(_type ${name} TYPE)
    set(${scope_var} PUBLIC)
    if(_type STREQUAL "INTERFACE_LIBRARY")
        set(${scope_var} INTERFACE)
    endif()
endmacro()

troupe_layer(troupe_store ${CMAKE_SOURCE_DIR}/store/*.c)
troupe_scope_of(troupe_store scope)
target_link_libraries(troupe_store ${scope} troupe_runtime ${ROCKSDB})

# A library of its own, so that troupectl needs neither an actor nor the store.
troupe_layer(troupe_shared ${CMAKE_SOURCE_DIR}/actors/shared/*.c)
target_link_libraries(troupe_shared PUBLIC troupe_runtime)

file(GLOB actors LIST_DIRECTORIES true CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/actors/*)
list(REMOVE_ITEM actors ${CMAKE_SOURCE_DIR}/actors/shared)
list(TRANSFORM actors APPEND /*.c)
troupe_layer(troupe_actors ${actors})
troupe_scope_of(troupe_actors scope)
target_link_libraries(troupe_actors ${scope} troupe_shared troupe_store troupe_runtime)

set(build_id ${CMAKE_BINARY_DIR}/build_id.c)
add_custom_target(build_id BYPRODUCTS ${build_id} VERBATIM
    COMMAND ${CMAKE_COMMAND} -DSOURCE=${CMAKE_SOURCE_DIR} -DVERSION=${PROJECT_VERSION} -DOUT=${build_id}
        -P ${CMAKE_SOURCE_DIR}/cmake/build_id.cmake)

# A program: main.c, and a library of all the rest, which its tests link.
function(troupe_program name)
    set(main ${CMAKE_SOURCE_DIR}/cli/${name}/main.c)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/cli/${name}/*.c)
    list(REMOVE_ITEM sources ${main})
    if(sources)
        add_library(cli_${name} STATIC ${sources})
        target_include_directories(cli_${name} PUBLIC ${CMAKE_SOURCE_DIR})
        target_link_libraries(cli_${name} PRIVATE troupe_flags PUBLIC ${ARGN})
        set(rest cli_${name})
    endif()
    if(EXISTS ${main})
        add_executable(${name} ${main} ${build_id})
        target_link_libraries(${name} PRIVATE troupe_flags ${rest} ${ARGN})
        # The tables of lines are a third of the file.
        target_link_options(${name} PRIVATE $<$<CONFIG:RelWithDebInfo>:-Wl,--compress-debug-sections=zlib>)
    endif()
endfunction()
troupe_program(troupe troupe_actors)
file(GLOB_RECURSE dev_sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/cli/dev/*.c)
target_sources(cli_troupe PRIVATE ${dev_sources})
add_library(cli_dev ALIAS cli_troupe)
troupe_program(troupectl troupe_shared)

# The start of the single file. It is static, so it takes only the few files of the runtime that it needs.
troupe_layer(cli_launcher ${CMAKE_SOURCE_DIR}/cli/launcher/archive.c ${CMAKE_SOURCE_DIR}/cli/launcher/unpack.c)
target_link_libraries(cli_launcher PUBLIC $<TARGET_FILE:troupe_shared> $<TARGET_FILE:troupe_runtime> zstd)
add_dependencies(cli_launcher troupe_shared troupe_runtime)
add_executable(launcher ${CMAKE_SOURCE_DIR}/cli/launcher/main.c)
target_link_libraries(launcher PRIVATE troupe_flags cli_launcher)
set_target_properties(launcher PROPERTIES LINKER_LANGUAGE CXX) # the runtime unwinds by exceptions
if(NOT TROUPE_SANITIZE)
    get_target_property(options launcher LINK_OPTIONS)
    list(REMOVE_ITEM options -pie)
    set_target_properties(launcher PROPERTIES LINK_OPTIONS "${options};-static-pie;-s")
endif()

# The front of the single file's CNI plugins. It links few libraries, so that it starts fast.
troupe_layer(cli_cni ${CMAKE_SOURCE_DIR}/cli/cni/call_plan.c ${CMAKE_SOURCE_DIR}/cli/cni/pod_link.c)
target_link_libraries(cli_cni PUBLIC $<TARGET_FILE:troupe_runtime> mnl
    $<$<NOT:$<CONFIG:RelWithDebInfo>>:PkgConfig::YAML>) # a release drops the unused code that calls it
add_dependencies(cli_cni troupe_runtime)
add_executable(troupe-cni ${CMAKE_SOURCE_DIR}/cli/cni/main.c)
target_link_libraries(troupe-cni PRIVATE troupe_flags cli_cni)
set_target_properties(troupe-cni PROPERTIES LINKER_LANGUAGE CXX)
if(NOT TROUPE_SANITIZE)
    target_link_options(troupe-cni PRIVATE -static-libstdc++ -static-libgcc -s)
endif()
