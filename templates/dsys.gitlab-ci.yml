# A GitLab job: include this file and set its variables, see docs/guides/review.md. Findings and scenarios appear as tests in the
# merge request.
dsys:
  stage: test
  image: node:26
  script:
    # Without --install-links, an install from git leaves a dangling symlink.
    - npm install --global --install-links --no-audit --no-fund "${DSYS_PACKAGE:?Set it to the git URL or file of dsys.}"
    - |
      # Without arguments, `check` and `test` use the `paths` of dsys.json. Dropping zero bytes lets grep read UTF-16.
      case "${DSYS_COMMAND:-test}" in
        check | test) [ -f dsys.json ] && LC_ALL=C tr -d '\000' < dsys.json | grep -qa '"paths"' ;;
        *) false ;;
      esac || DSYS_PATHS="${DSYS_PATHS:-.}"
      set --
      while IFS= read -r path; do [ -z "$path" ] || set -- "$@" "$path"; done <<END
      ${DSYS_PATHS:-}
      END
      dsys "${DSYS_COMMAND:-test}" --report junit=dsys-junit.xml -- "$@"
  artifacts:
    when: always
    reports:
      junit: dsys-junit.xml
