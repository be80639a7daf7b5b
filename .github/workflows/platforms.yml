# The quick tests and the desktop editor on each platform. `.ci/run --all` has all tests, and only runs on Linux.
name: platforms
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run:
        working-directory: with spaces
    steps:
      - uses: actions/checkout@v7
        with:
          path: with spaces
          # Some tests read the released commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: npm run try
      - run: npm run package
      - name: Desktop editor
        run: ${{ runner.os == 'Linux' && 'xvfb-run --auto-servernum' || '' }} node test/vscode/run.mjs --desktop
      - run: npm test
        if: ${{ !cancelled() }}
