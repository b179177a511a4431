# shellcheck shell=bash
# debian - gets packages and roots of any Debian release and processor, without changing this machine. Sourced.

# Prints the archive that this machine's apt uses; Debian's own on another system.
debian_mirror() {
    apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' | awk 'NR == 1 {url = $0} END {print url ? url : "http://deb.debian.org/debian"}'
}

# Prints the line of sources.list for the security updates, if this machine gets its own.
debian_security() { # RELEASE ARCH[,ARCH]
    apt-get indextargets --format "deb [arch=$2 signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] \$(REPO_URI) $1-security main" \
        'Created-By: Packages' 'Label: Debian-Security' | sort -u
}

# Prints Debian's libstdc++ and libgcc_s, for LD_PRELOAD. Where GCC 16 is installed, the loader takes that one's.
debian_gcc_libraries() {
    dpkg -L {libstdc++6,libgcc-s1}:"$(dpkg --print-architecture)" | grep -E '/lib(stdc\+\+\.so\.6\.[0-9.]+|gcc_s\.so\.1)$' | paste -s -d :
}

debian_root() { # DIR RELEASE MMDEBSTRAP-OPTION…
    mmdebstrap --quiet "${@:3}" "$2" "$1" "$(debian_mirror)"
}

# Runs apt-get or apt-cache with package lists of its own, which are fetched into DIR/apt at the first call.
# If SECURITY is not empty it also has the security updates, if this machine gets its own.
debian_apt() { # DIR RELEASE ARCH PROGRAM ARGUMENT…
    local dir=$1/apt options
    options=(-o "Dir::Etc::SourceList=$dir/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$dir/lists" -o Dir::State::Status=/dev/null
        -o "Dir::Cache=$dir/cache" -o Dir::Cache::pkgcache=packages.bin -o Dir::Cache::srcpkgcache=sources.bin
        -o "APT::Architecture=$3" -o "APT::Architectures::=$3" -o Acquire::Languages=none -o APT::Sandbox::User=root)
    if [ ! -d "$dir" ]; then
        mkdir -p "$dir/lists/partial" "$dir/cache"
        echo "deb [arch=$3 signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(debian_mirror) $2 main" > "$dir/sources.list"
        [ -z "${SECURITY:-}" ] || debian_security "$2" "$3" >> "$dir/sources.list"
        apt-get "${options[@]}" -qq update >&2 || return
    fi
    "$4" "${options[@]}" "${@:5}"
}
