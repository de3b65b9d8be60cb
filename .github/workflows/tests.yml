name: Tests

on:
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: true

# The test commands install the packages themselves. Actions are named by commit, because a tag can be moved.
jobs:
  tests:
    uses: ./.github/workflows/all-tests.yml

  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version-file: .node-version
          cache: npm
      - run: npm test
      # Knip and the tests of the optional features and the tooling can depend on the system too.
      - run: npm run test:long -- unused tooling
        if: ${{ !cancelled() }}
