name: Set up Kaptan
description: Installs the kaptan command of this revision, puts it on the PATH and starts a cluster

inputs:
  config:
    description: A cluster file of Kaptan, kind or k3d. The other inputs override it
    default: ""
  engine:
    description: docker, container or simulated. By default, Kaptan chooses, and it simulates nodes on a runner without Docker
    default: ""
  nodes:
    description: The number of nodes. The default is one
    default: ""
  kubernetes-version:
    description: The Kubernetes release whose API is served. The default is the latest
    default: ""
  manifests:
    description: A directory of manifests to apply
    default: ""

outputs:
  kubeconfig:
    description: The path of the administrator's kubeconfig. Later steps also have it in KUBECONFIG
    value: ${{ steps.up.outputs.kubeconfig }}

runs:
  using: composite
  steps:
    # Remembers the job's Java, which setup-java replaces.
    - id: job
      shell: bash
      run: echo "java-home=${JAVA_HOME:-}" >>"$GITHUB_OUTPUT"
    - id: java
      uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
      with:
        distribution: temurin
        java-version: 25
        overwrite-settings: false
    - id: up
      shell: bash
      run: '"$GITHUB_ACTION_PATH/up"'
      env:
        ACTION_REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
        JOB_JAVA_HOME: ${{ steps.job.outputs.java-home }}
        INPUT_CONFIG: ${{ inputs.config }}
        INPUT_ENGINE: ${{ inputs.engine }}
        INPUT_NODES: ${{ inputs.nodes }}
        INPUT_KUBERNETES_VERSION: ${{ inputs.kubernetes-version }}
        INPUT_MANIFESTS: ${{ inputs.manifests }}
