# Attaches the extension and the npm package to the release of each tag, such as v1.2.3.
name: release
on:
  push:
    tags: ['v[0-9]*']
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: node scripts/release.mjs build "$GITHUB_REF_NAME"
        env:
          DSYS_FILES_URL: ${{ github.server_url }}/${{ github.repository }}/raw/${{ github.sha }}
      - run: node scripts/release.mjs attach "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
