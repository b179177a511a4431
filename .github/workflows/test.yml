# Runs .ci/run in Debian 12. The labs make namespaces, cgroups and mounts, so the
# container is privileged. /tmp is a volume, since containerd cannot keep its layers on an overlay.
name: test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      image: debian:12
      options: --privileged --init --cgroupns=host
      volumes:
        - /tmp
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: ./.github/actions/tools
      - run: git config --global --add safe.directory "$PWD" && .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: build/log
