cmake_minimum_required(VERSION 4.4)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS runtime/base/version.h)
file(STRINGS runtime/base/version.h version REGEX "^#define TROUPE_VERSION ")
string(REGEX MATCH "[0-9.]+" version "${version}")
project(troupe VERSION ${version} LANGUAGES C CXX)

foreach(language C CXX)
    set(compiler "${CMAKE_${language}_COMPILER_ID}")
    set(version "${CMAKE_${language}_COMPILER_VERSION}")
    if(NOT (compiler STREQUAL "GNU" AND version VERSION_GREATER_EQUAL 16) AND
       NOT (compiler STREQUAL "Clang" AND version VERSION_GREATER_EQUAL 22))
        message(FATAL_ERROR "Troupe needs GCC 16, but ${CMAKE_${language}_COMPILER} is ${compiler} ${version}. "
            "Name it in CC and CXX, and delete ${CMAKE_BINARY_DIR}")
    endif()
endforeach()

# ---- how everything is compiled ------------------------------------------------------------------
set(CMAKE_C_STANDARD 23)
set(CMAKE_C_EXTENSIONS ON)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_CXX_STANDARD 23) # for three small files: pattern_re2.cc, budget_unwind.cc and unicode.cc
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
set(TROUPE_SANITIZE "" CACHE STRING "sanitizers, as in -fsanitize=")
set(TROUPE_DEBUG_LEVEL 1 CACHE STRING "in debug builds: 1 for line numbers, 2 also for variables")
option(TROUPE_FUZZ "build the libFuzzer targets (clang)" OFF)

find_program(CCACHE ccache)
if(CCACHE)
    # Without the depend mode, each file that is not in the cache is preprocessed twice.
    set(CMAKE_C_COMPILER_LAUNCHER env CCACHE_DEPEND=1 ${CCACHE})
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_C_COMPILER_LAUNCHER})
endif()

# Asserts stay on in production: they guard against our own mistakes. Hence no NDEBUG.
# Without columns the tables of lines have half the size.
set(CMAKE_C_FLAGS_RELWITHDEBINFO "-O2 -g1 -gno-column-info -fno-plt -ffunction-sections -fdata-sections")
# GCC 16 would save registers with mov in place of push, which makes the code 6% larger.
add_compile_options($<$<AND:$<CONFIG:RelWithDebInfo>,$<C_COMPILER_ID:GNU>>:-fno-shrink-wrap-separate>)
# -Og compiles in two thirds of the time of -O1. It warns wrongly of uninitialized variables.
set(CMAKE_C_FLAGS_DEBUG "-Og -g${TROUPE_DEBUG_LEVEL} -fno-omit-frame-pointer")
add_compile_options($<$<AND:$<CONFIG:Debug>,$<C_COMPILER_ID:GNU>>:-Wno-maybe-uninitialized>)
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "${CMAKE_C_FLAGS_RELWITHDEBINFO}")
set(CMAKE_CXX_FLAGS_DEBUG "${CMAKE_C_FLAGS_DEBUG}")
# gcc 12 at -O2 was seen to keep a list's head in a register across a store to that head through a
# pointer to the same struct (a queue that never emptied): type-based guesses are not worth it.
add_compile_options(-fno-strict-aliasing)
# Work that exceeds its budget is unwound, and its CLEANUP attributes must run (runtime/base/budget.h).
add_compile_options(-fexceptions)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "aarch64")
    # As on amd64, so that the same seed gives the same simulation and the same input the same answer.
    add_compile_options(-fsigned-char -ffp-contract=off)
endif()
# gnu23 defines `linux` and `unix`, which are field names of Kubernetes and CRI messages.
add_compile_options(-Ulinux -Uunix)
add_compile_definitions(_GNU_SOURCE)
include(cmake/hardening.cmake)
if(CMAKE_BUILD_TYPE STREQUAL "RelWithDebInfo")
    # Debian's GCC has the last three by default; another one may not.
    add_link_options(-Wl,--gc-sections,--as-needed,--build-id,--hash-style=gnu)
    # The descriptors of messages have 30,000 pointers. Unpacked, their relocations take 700 KiB.
    include(CheckLinkerFlag)
    check_linker_flag(C "-Wl,--fatal-warnings,-z,pack-relative-relocs" LINKER_PACKS_RELOCATIONS)
    if(LINKER_PACKS_RELOCATIONS)
        add_link_options(-Wl,-z,pack-relative-relocs)
    endif()
endif()
if(TROUPE_SANITIZE)
    add_compile_options(-fsanitize=${TROUPE_SANITIZE} -fno-sanitize-recover=all)
    # With a sanitizer gcc links every library that is named. Loading them takes longer than most tests.
    add_link_options(-fsanitize=${TROUPE_SANITIZE} -Wl,--as-needed)
    # These builds link 300 test programs; mold needs a fifth of the time.
    include(CheckLinkerFlag)
    check_linker_flag(C -fuse-ld=mold LINKER_IS_MOLD)
    if(LINKER_IS_MOLD)
        add_link_options(-fuse-ld=mold -Wl,--no-threads,--build-id=none)
    endif()
endif()
if(TROUPE_FUZZ)
    add_compile_options(-fsanitize=fuzzer-no-link)
endif()

find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
pkg_check_modules(ZMQ REQUIRED IMPORTED_TARGET libzmq)
pkg_check_modules(CZMQ REQUIRED IMPORTED_TARGET libczmq)
pkg_check_modules(PROTOBUF_C REQUIRED IMPORTED_TARGET libprotobuf-c)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(NGHTTP2 REQUIRED IMPORTED_TARGET libnghttp2)
pkg_check_modules(ZLIB REQUIRED IMPORTED_TARGET zlib)
pkg_check_modules(ISAL REQUIRED IMPORTED_TARGET libisal)
pkg_check_modules(GNUTLS REQUIRED IMPORTED_TARGET gnutls)
pkg_check_modules(RE2 REQUIRED IMPORTED_TARGET re2)
pkg_check_modules(MNL REQUIRED IMPORTED_TARGET libmnl)
pkg_check_modules(SECCOMP REQUIRED IMPORTED_TARGET libseccomp)
pkg_check_modules(MICROHTTPD REQUIRED IMPORTED_TARGET libmicrohttpd)
find_library(WSLAY wslay REQUIRED)
find_path(RAPIDJSON rapidjson/encodedstream.h REQUIRED NO_CMAKE_FIND_ROOT_PATH)
# libzmq names Kerberos' headers (which nobody here includes) with -isystem: CMake reads that as a folder
# when it first configures, as an option ever after, and each object would be compiled a second time.
foreach(target ZMQ CZMQ)
    get_target_property(folders PkgConfig::${target} INTERFACE_INCLUDE_DIRECTORIES)
    list(FILTER folders EXCLUDE REGEX "krb5")
    set_target_properties(PkgConfig::${target} PROPERTIES
        INTERFACE_INCLUDE_DIRECTORIES "${folders}" INTERFACE_COMPILE_OPTIONS "")
endforeach()
# RE2 is linked statically: its shared library hides the hooks that report slow matches. On Debian 13
# it also needs 35 libraries of Abseil, and loading them would add half to the start time of troupectl.
set(re2_libraries)
foreach(library ${RE2_LINK_LIBRARIES})
    string(REGEX REPLACE "/lib(re2|absl_[a-z0-9_]+)\\.so$" "/lib\\1.a" archive ${library})
    if(EXISTS ${archive})
        set(library ${archive})
    endif()
    list(APPEND re2_libraries ${library})
endforeach()
list(REMOVE_DUPLICATES re2_libraries)
list(JOIN re2_libraries "," re2_libraries)
set_target_properties(PkgConfig::RE2 PROPERTIES INTERFACE_LINK_LIBRARIES "$<LINK_GROUP:RESCAN,${re2_libraries}>")
find_library(ROCKSDB rocksdb REQUIRED)

include(cmake/proto.cmake)
include(cmake/layers.cmake)
include(cmake/embed.cmake)
include(cmake/install.cmake)

enable_testing()
add_subdirectory(tests)
