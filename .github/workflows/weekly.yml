# A change is tested with seeded samples, so once a week the sweeps try every case, and the tests of a release run too.
name: Weekly

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/all-tests.yml
    with:
      whole-sweeps: true

  # It is set up like the jobs of `all-tests.yml`, which gives the reasons.
  release:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The release suite builds the last release from its commit.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
          generate-run-shell: false
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: /root/.cache/quorum/sites
          key: releases-all-${{ hashFiles('tests/support/other-commits.ts') }}
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: HOME=/root npm run test:release
        env:
          WHOLE_SWEEPS: '1'
