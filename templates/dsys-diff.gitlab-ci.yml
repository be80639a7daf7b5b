# A GitLab job that compares a merge request with its base: include this file and set its variables, see docs/guides/review.md.
dsys-diff:
  stage: test
  image: node:26
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  script:
    # Without --install-links, an install from git leaves a dangling symlink.
    - npm install --global --install-links --no-audit --no-fund "${DSYS_PACKAGE:?Set it to the git URL or file of dsys.}"
    - |
      # Only merged results pipelines set the first variable. Their checkout already includes that commit.
      base="${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}"
      git cat-file -e "$base" 2> /dev/null || git fetch --quiet --no-tags --depth=1 origin "$base"
      set -- -- "$base"
      while IFS= read -r path; do [ -z "$path" ] || set -- "$@" "$path"; done <<END
      ${DSYS_PATHS:-}
      END
      [ "${DSYS_FAIL_IF_WORSE:-true}" = false ] || set -- --fail-if-worse "$@"
      [ -z "${DSYS_GITLAB_TOKEN:-}" ] || set -- --comment gitlab "$@"
      dsys diff "$@"
