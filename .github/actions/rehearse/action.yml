name: Rehearse an upgrade
description: Finds what the upgrade from a Git revision to the checked-out chart, kustomization or manifests breaks

inputs:
  path:
    description: The chart, kustomization or manifests, or . in a repository of Flux or Argo CD
    required: true
  since:
    description: The revision with the old version. The default is the base of a pull request, or the commit before a push
    default: ${{ github.event.pull_request.base.sha || github.event.before }}
  arguments:
    description: Further arguments of kaptan rehearse, one on each line, such as --values=production.yaml
    default: ""

outputs:
  reports:
    description: The directory with report.html, report.md and junit.xml
    value: ${{ steps.rehearse.outputs.reports }}

runs:
  using: composite
  steps:
    # Remembers the job's Java, which setup-java replaces.
    - id: job
      shell: bash
      run: echo "java-home=${JAVA_HOME:-}" >>"$GITHUB_OUTPUT"
    - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
      with:
        distribution: temurin
        java-version: 25
        overwrite-settings: false
    - id: rehearse
      shell: bash
      run: '"$GITHUB_ACTION_PATH/rehearse"'
      env:
        ACTION_REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
        JOB_JAVA_HOME: ${{ steps.job.outputs.java-home }}
        INPUT_PATH: ${{ inputs.path }}
        INPUT_SINCE: ${{ inputs.since }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
