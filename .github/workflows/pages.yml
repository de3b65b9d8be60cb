name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

concurrency:
  group: pages
  cancel-in-progress: false

# The packages run their own code while they are installed, tested and built with, so the jobs that do this may not
# deploy. Actions are named by commit, because a tag can be moved.
jobs:
  # These test the app with its own course. If the repository's variable COURSE names another, the build job checks
  # that one, and the tests would only hold it up, or fail because its author has deleted ours.
  tests:
    if: vars.COURSE == '' || vars.COURSE == 'distributed-systems'
    permissions:
      contents: read
    uses: ./.github/workflows/all-tests.yml

  build:
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version-file: .node-version
          cache: npm
      # The base path is empty on a custom domain, and the name of the repository otherwise.
      - id: pages
        run: |
          address=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url)
          path=$(node --print 'new URL(process.argv[1]).pathname' "$address")
          echo "base_path=${path%/}" >> "$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}
      - run: npm run export -- site
        env:
          BASE_PATH: ${{ steps.pages.outputs.base_path }}/
          COURSE: ${{ vars.COURSE }}
      # The export only warns about flaws and house style. It comes first because it installs the packages.
      - run: npm run content:check
        env:
          COURSE: ${{ vars.COURSE }}
      - uses: actions/upload-pages-artifact@184611a949513b20f61dfa428290541c8711cfdf # v5.0.1
        with:
          path: site

  deploy:
    needs: [tests, build]
    if: ${{ !cancelled() && needs.build.result == 'success' && contains(fromJSON('["success", "skipped"]'), needs.tests.result) }}
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@368f82528645a54fb793d4d04e342629a3f51346 # v5.0.1
