# Debian 12 lacks GCC 16, CMake 4.4 and Node.js 26, so they come from conda-forge.
name: tools
description: Puts GCC 16, CMake 4.4 and Node.js 26 on the PATH
runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
        micromamba-binary-path: /usr/local/bin/micromamba
    - shell: bash
      run: |
        micromamba create -y -p /opt/tools -c conda-forge gxx_impl_linux-64=16 cmake=4.4 nodejs=26
        ln -s /opt/tools/bin/{cmake,ctest,node,npm} /usr/local/bin
        # The sanitizers' libraries need GCC's own libstdc++.
        mkdir /opt/runtime
        ln -s /opt/tools/lib/lib{asan,ubsan,tsan,stdc++,gcc_s}.so.* /opt/runtime
        echo /opt/runtime > /etc/ld.so.conf.d/00-gcc.conf && ldconfig
        # GCC shall use Debian's headers and libraries, and write no folder of its own into programs.
        rm -rf /opt/tools/lib/gcc/*/*/specs /opt/tools/*-linux-gnu/sysroot
        for name in cc c++ gcc g++; do
          printf '#!/bin/sh\nexec /opt/tools/bin/x86_64-conda-linux-gnu-%s --sysroot=/ -idirafter /usr/include/x86_64-linux-gnu -B /usr/lib/x86_64-linux-gnu "$@"\n' $name > /usr/local/bin/$name
          chmod +x /usr/local/bin/$name
        done
