# For a tag, builds the single file, its npm package and OCI image, and the Debian packages, for both processors.
# They are attached to a draft of the release, with their checksums.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  build:
    strategy:
      matrix:
        arch: [amd64, arm64]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      options: --privileged # other processors and releases are built in a root with mounts
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v4
      - uses: ./.github/actions/tools
      - run: git config --global --add safe.directory "$PWD"
      - name: The tag is the version of the source
        run: grep -E "^#define TROUPE_VERSION +\"${GITHUB_REF_NAME#v}\"" runtime/base/version.h
      - run: scripts/packages build package
      - run: scripts/package --arch ${{ matrix.arch }} --out out
      - run: scripts/package --arch ${{ matrix.arch }} --out out --release trixie --only debs
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.arch }}
          path: out
  release:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          merge-multiple: true
      - name: One list of checksums, for the names that the files get in a release
        run: |
          rm SHA256SUMS-*
          for file in *.deb; do mv "$file" "${file//\~/.}"; done
          sha256sum troupe* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --title "Troupe $GITHUB_REF_NAME" --notes "See NEWS.md." ./*
        env:
          GH_TOKEN: ${{ github.token }}
