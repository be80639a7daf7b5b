# .github/workflows/campaign.yml: a campaign in 8 shards, see docs/guides/simulation.md.
name: campaign
on: workflow_dispatch
permissions:
  contents: read
env:
  DSYS: git+https://github.com/OWNER/dsys.git
jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      # In two steps, since npm can't install from git with --global.
      - run: npm pack --silent --pack-destination /tmp "$DSYS" && npm install --global /tmp/dsys-*.tgz
      # Exit code 1 says that seeds fail: `merge` reports them.
      - run: >-
          dsys run systems/bank.dsys Outage --runs 100000 --shard ${{ matrix.shard }}/8
          --campaign ${{ matrix.shard }}.campaign --no-shrink --quiet || [ $? -eq 1 ]
      - uses: actions/upload-artifact@v7
        with: { name: "shard-${{ matrix.shard }}", path: "*.campaign" }
  merge:
    needs: shard
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm pack --silent --pack-destination /tmp "$DSYS" && npm install --global /tmp/dsys-*.tgz
      - uses: actions/download-artifact@v8
        with: { pattern: "shard-*", merge-multiple: true, path: shards }
      - run: dsys merge shards/*.campaign --spec systems/bank.dsys --format github
