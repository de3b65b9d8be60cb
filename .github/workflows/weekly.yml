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
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
          generate-run-shell: false
      - uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: /root/.cache/quorum/sites
          key: releases-all-${{ hashFiles('tests/support/other-commits.ts') }}
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: HOME=/root npm run test:release
        env:
          WHOLE_SWEEPS: '1'
