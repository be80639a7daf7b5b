# A campaign in 8 shards, see docs/guides/simulation.md.
default:
  image: node:26
  before_script:
    # In two steps, since npm can't install from git with --global.
    - npm pack --silent --pack-destination /tmp "$DSYS_PACKAGE" && npm install --global /tmp/dsys-*.tgz

variables:
  DSYS_PACKAGE: git+https://gitlab.example.com/OWNER/dsys.git

stages: [simulate, merge]

shard:
  stage: simulate
  parallel: 8
  script:
    # Exit code 1 says that seeds fail: `merge` reports them.
    - >-
      dsys run systems/bank.dsys Outage --runs 100000 --shard $CI_NODE_INDEX/$CI_NODE_TOTAL
      --campaign $CI_NODE_INDEX.campaign --no-shrink --quiet || [ $? -eq 1 ]
  artifacts:
    paths: ["*.campaign"]

merge:
  stage: merge
  script:
    - dsys merge *.campaign --spec systems/bank.dsys --report junit=junit.xml
  artifacts:
    when: always
    reports:
      junit: junit.xml
