name: dsys
description: Tells whether the distributed systems in your .dsys files survive their faults, and simulates their scenarios.
author: dsys
branding:
  icon: shield
  color: blue

inputs:
  paths:
    description: Files and folders, one per line. By default, the `paths` of dsys.json, or else the whole repository.
    default: ''
  command:
    description: '`test` checks files and runs their scenarios, `check` only checks them, and `diff` compares them with `base`.'
    default: test
  options:
    description: More options of the command, one per line, such as `--runs=100`.
    default: ''
  strict:
    description: Whether hints and unaccepted risks fail the job, as broken and open promises always do. By default, `strict` of dsys.json decides.
    default: ''
  upload-sarif:
    description: Whether findings go to code scanning. The job needs the permission `security-events` to write.
    default: 'true'
  category:
    description: The category of the findings in code scanning. By default `dsys`, and `dsys-2` and so on for further uploads of one job.
    default: ''
  base:
    description: For `diff`, the git revision to compare with. By default, the base of the pull request, or the commit before a push.
    default: ''
  fail-if-worse:
    description: For `diff`, whether the job fails if anything got worse, or if dsys can't judge a change to availability.
    default: 'true'
  comment:
    description: For `diff`, whether to keep one comment on the pull request up to date. The job needs the permission `pull-requests` to write.
    default: 'true'
  token:
    description: The token that writes the comment.
    default: ${{ github.token }}

outputs:
  sarif:
    description: The file with all findings in SARIF.
    value: ${{ steps.dsys.outputs.sarif }}

runs:
  using: composite
  steps:
    - name: Look for Node 26
      id: node
      shell: bash
      run: |
        node -e 'if (parseInt(process.versions.node) < 26) process.exit(1)' || echo missing=true >> "$GITHUB_OUTPUT"

    - name: Install Node 26
      if: steps.node.outputs.missing == 'true'
      uses: actions/setup-node@v7
      with:
        node-version: 26
        package-manager-cache: false

    # A second use in one job finds the build of the first.
    - name: Identify the build
      id: build
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        [ -f dist/cli/dsys.cjs ] || node scripts/action-cache.mjs >> "$GITHUB_OUTPUT"

    - name: Restore the build
      id: cache
      if: steps.build.outputs.key != ''
      uses: actions/cache/restore@v5
      with:
        key: ${{ steps.build.outputs.key }}
        path: |
          ${{ steps.build.outputs.folder }}/dist
          ${{ steps.build.outputs.folder }}/node_modules

    - name: Install dsys
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        [ -f dist/cli/dsys.cjs ] || npm ci --no-audit --no-fund

    # Before the check, so that a job that fails also saves it.
    - name: Save the build
      if: steps.build.outputs.key != '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v5
      with:
        key: ${{ steps.build.outputs.key }}
        path: |
          ${{ steps.build.outputs.folder }}/dist
          ${{ steps.build.outputs.folder }}/node_modules

    # Inputs reach the shell as variables only: as part of the script, their text could be a command.
    - name: Check
      id: dsys
      if: inputs.command != 'diff'
      shell: bash
      env:
        DSYS_COMMAND: ${{ inputs.command }}
        DSYS_OPTIONS: ${{ inputs.options }}
        DSYS_PATHS: ${{ inputs.paths }}
        DSYS_STRICT: ${{ inputs.strict }}
      run: |
        arguments=("$DSYS_COMMAND")
        case "${DSYS_STRICT:-}" in
          true | True | TRUE) arguments+=(--strict) ;;
          false | False | FALSE) arguments+=(--no-strict) ;;
          '') ;;
          *) echo 'dsys: the input `strict` must be true or false' >&2; exit 2 ;;
        esac
        while IFS= read -r line; do [ -z "$line" ] || arguments+=("$line"); done <<< "$DSYS_OPTIONS"
        annotations="$RUNNER_TEMP/dsys-annotations.txt"
        sarif="$RUNNER_TEMP/dsys.sarif"
        arguments+=(--report "github=$annotations" --report "sarif=$sarif" --report "markdown=$GITHUB_STEP_SUMMARY" --)
        # `check` and `test` have their own default.
        [[ "$DSYS_COMMAND" =~ ^(check|test)$ ]] || DSYS_PATHS="${DSYS_PATHS:-.}"
        while IFS= read -r line; do [ -z "$line" ] || arguments+=("$line"); done <<< "$DSYS_PATHS"
        # Those of an earlier use in this job.
        rm -f "$annotations" "$sarif"
        # Between these lines the runner takes nothing for a command, whatever a specification says.
        token=$(node -p 'crypto.randomUUID()')
        echo "::stop-commands::$token"
        status=0
        node "$GITHUB_ACTION_PATH/dist/cli/dsys.cjs" "${arguments[@]}" || status=$?
        echo "::$token::"
        if [ -s "$sarif" ]; then
          cat "$annotations"
          echo "sarif=$sarif" >> "$GITHUB_OUTPUT"
        fi
        exit "$status"

    - name: Compare
      if: inputs.command == 'diff'
      shell: bash
      env:
        DSYS_BASE: ${{ inputs.base }}
        DSYS_COMMENT: ${{ inputs.comment }}
        DSYS_FAIL_IF_WORSE: ${{ inputs.fail-if-worse }}
        DSYS_OPTIONS: ${{ inputs.options }}
        DSYS_PATHS: ${{ inputs.paths }}
        GITHUB_TOKEN: ${{ inputs.token }}
      run: |
        fail() { echo "dsys: $1" >&2; exit 2; }
        is_on() {
          case "$2" in
            true | True | TRUE) true ;;
            false | False | FALSE) false ;;
            *) fail "the input \`$1\` must be true or false" ;;
          esac
        }
        event() { node -p 'const event = JSON.parse(fs.readFileSync(process.env.GITHUB_EVENT_PATH, "utf8")); '"$1"' ?? ""'; }
        base="$DSYS_BASE"
        if [ -n "$base" ]; then
          :
        elif [ "$GITHUB_EVENT_NAME" = pull_request ] && [ "$(git rev-parse HEAD)" = "$GITHUB_SHA" ]; then
          # The checkout is the pull request merged into its base, which is therefore the first parent.
          base=$(git cat-file commit HEAD | sed -n '2s/^parent //p')
        elif [ "$GITHUB_EVENT_NAME" = pull_request ]; then
          base="$(event 'event.pull_request.base.sha')..."
        else
          base=$(event 'event.merge_group?.base_sha ?? event.before')
          [[ "$base" =~ [1-9a-f] ]] || fail 'this run has no earlier commit to compare with; set the input `base`'
        fi
        if [[ "$base" =~ ^[0-9a-f]{40,}$ ]] && ! git cat-file -e "$base" 2> /dev/null; then
          git fetch --quiet --no-tags --depth=1 origin "$base" || fail 'the base is missing; check out with `fetch-depth: 0`'
        fi
        arguments=(diff --report "markdown=$GITHUB_STEP_SUMMARY")
        if is_on fail-if-worse "$DSYS_FAIL_IF_WORSE"; then arguments+=(--fail-if-worse); fi
        if is_on comment "$DSYS_COMMENT" && [ -n "$(event 'event.pull_request?.number')" ]; then arguments+=(--comment github); fi
        while IFS= read -r line; do [ -z "$line" ] || arguments+=("$line"); done <<< "$DSYS_OPTIONS"
        arguments+=(-- "$base")
        while IFS= read -r line; do [ -z "$line" ] || arguments+=("$line"); done <<< "$DSYS_PATHS"
        token=$(node -p 'crypto.randomUUID()')
        echo "::stop-commands::$token"
        status=0
        node "$GITHUB_ACTION_PATH/dist/cli/dsys.cjs" "${arguments[@]}" || status=$?
        echo "::$token::"
        exit "$status"

    # A job can upload each category only once.
    - name: Choose the category
      id: category
      if: always() && inputs.upload-sarif == 'true' && steps.dsys.outputs.sarif != ''
      shell: bash
      env:
        DSYS_CATEGORY: ${{ inputs.category }}
      run: |
        echo >> "$RUNNER_TEMP/dsys-uploads"
        count=$(( $(wc -l < "$RUNNER_TEMP/dsys-uploads") ))
        if [ "$count" -eq 1 ]; then usual=dsys; else usual="dsys-$count"; fi
        name="${DSYS_CATEGORY:-$usual}"
        echo "name=${name//$'\n'/ }" >> "$GITHUB_OUTPUT"

    # Not every repository has code scanning: the job doesn't fail without it.
    - name: Upload the findings
      id: upload
      if: always() && inputs.upload-sarif == 'true' && steps.dsys.outputs.sarif != ''
      uses: github/codeql-action/upload-sarif@v4
      continue-on-error: true
      with:
        sarif_file: ${{ steps.dsys.outputs.sarif }}
        category: ${{ steps.category.outputs.name }}

    - name: Report a failed upload
      if: always() && steps.upload.outcome == 'failure'
      shell: bash
      run: echo '::warning::dsys could not upload its findings. Enable code scanning, or set `upload-sarif` to false.'
