# Runs all steps of `.ci/run` on Linux: the long ones in two jobs, and the quick ones in a job each for the oldest
# Node that the README promises and for the newest. The other workflows call this one.
name: All tests

on:
  workflow_call:
    inputs:
      whole-sweeps:
        description: Whether sweeps try every case instead of a sample
        type: boolean
        default: false

permissions:
  contents: read

# The test commands install the packages and browsers themselves. Actions are named by commit, because a tag can be moved.
jobs:
  linux:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      # `tests/build/workflows.test.ts` checks that these commands run every step.
      matrix:
        include:
          - name: quick-on-oldest-node
            node: '26.0'
            command: npm test
          - name: quick-on-newest-node
            node: current
            command: npm test
          - name: end-to-end
            node: '26'
            command: npm run test:long -- long:journeys
          - name: long-runs
            node: '26'
            command: npm run test:long -- searches webkit-journeys
    runs-on: ubuntu-latest
    # The tests need Debian's packages of the browsers. These leave processes behind that only an init collects, and
    # they need more shared memory than a container normally has.
    container:
      image: node:${{ matrix.node }}-bookworm
      options: --init --shm-size=2g
    timeout-minutes: ${{ inputs.whole-sweeps && 360 || 60 }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # The tests of sync install their servers with it.
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
          generate-run-shell: false
      # Firefox refuses to run as root in the runner's home folder, which belongs to another user.
      - run: HOME=/root ${{ matrix.command }}
        env:
          WHOLE_SWEEPS: ${{ inputs.whole-sweeps && '1' || '' }}
      # Knip and the tests of the optional features and the tooling also run on both Node versions.
      - run: HOME=/root npm run test:long -- unused tooling
        if: ${{ !cancelled() && matrix.command == 'npm test' }}
        env:
          WHOLE_SWEEPS: ${{ inputs.whole-sweeps && '1' || '' }}
