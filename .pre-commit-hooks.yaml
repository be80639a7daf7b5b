# A system also depends on its imports, maps and programs, and pre-commit never names a deleted file. So these hooks get no files:
# dsys applies `files` and `exclude` to all tracked files itself. Without `stages`, they would also run after every commit and checkout.
- id: dsys-check
  name: dsys check
  description: Fails if a promise of a .dsys file is broken or open.
  entry: dsys check
  language: node
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: 3.2.0
  files: \.dsys$
  always_run: true
  pass_filenames: false
- id: dsys-test
  name: dsys test
  description: Fails if a promise of a .dsys file or of its scenarios is broken or open.
  entry: dsys test
  language: node
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: 3.2.0
  files: \.dsys$
  always_run: true
  pass_filenames: false
- id: dsys-fmt
  name: dsys fmt
  description: Formats .dsys files.
  entry: dsys fmt
  language: node
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: 3.2.0
  files: \.dsys$
