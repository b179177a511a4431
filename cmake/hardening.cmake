# The compiler's protections against memory errors, for every build type. Sanitizers replace them.
if(TROUPE_SANITIZE)
    return()
endif()
add_compile_options(-fstack-protector-strong -fstack-clash-protection -fPIE)
add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-D_GLIBCXX_ASSERTIONS>)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "aarch64")
    add_compile_options(-mbranch-protection=standard)
elseif(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    add_compile_options(-fcf-protection)
endif()
# It needs an optimizing build. Ubuntu's compiler and dpkg set it, too.
add_compile_options("$<$<CONFIG:RelWithDebInfo,Release,MinSizeRel>:-U_FORTIFY_SOURCE;-D_FORTIFY_SOURCE=2>")
add_link_options(-pie -Wl,-z,relro,-z,now,-z,noexecstack)
