name: ci

on:
  push:
    branches: [main]
  pull_request:
  # These two also run the long tier: every night, and by hand before a release.
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    env:
      FLAGS: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '--all' || '' }}
    steps:
      - uses: actions/checkout@v4
        with:
          # The tests read the last release from git.
          fetch-depth: 0
      # Provides npm. .ci/run installs the versions in scripts/test-runner/node-versions.mjs and tests on those.
      - uses: actions/setup-node@v4
        with:
          node-version: "24"
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
          cache-dependency-path: "**/pom*.xml"
      - uses: actions/setup-go@v5
        if: env.FLAGS == '--all'
        with:
          go-version-file: packages/conformance/interop/go/go.mod
          cache: false
      # Reads .python-version.
      - uses: actions/setup-python@v5
        if: env.FLAGS == '--all'
      - run: rustup update stable
        if: env.FLAGS == '--all'
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/pulsewire
            .turbo
          key: pulsewire${{ env.FLAGS }}-${{ hashFiles('.python-version', 'tools/apache-pulsar/pom*.xml', 'packages/conformance/interop/**') }}
      - run: .ci/run $FLAGS

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: "24"
      - run: npm test
