name: native

on:
  workflow_call:
    inputs:
      runner: {type: string, required: true}
      name: {type: string, required: true, description: The name of the artifact}
      graalvm: {type: string, default: "25"}
      linux: {type: string, default: "", description: The artifact whose executable goes into the node image}

permissions:
  contents: read

jobs:
  archive:
    runs-on: ${{ inputs.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: azure/setup-kubectl@776406bce94f63e41d621b960d78ee25c8b76ede # v4.0.1
      - uses: graalvm/setup-graalvm@0def53c0fd8534bc13416c9469f5be45265824fd # v1.6.3
        with:
          distribution: graalvm-community
          java-version: ${{ inputs.graalvm }}
          cache: maven
      - if: inputs.linux != ''
        uses: actions/download-artifact@634f93cb2916e3fdff6788551b99b062d0335ce0 # v5.0.0
        with:
          name: ${{ inputs.linux }}
          path: target/linux
      - if: inputs.linux != ''
        run: |
          tar -xzf target/linux/*.tar.gz -C target/linux --strip-components=2
          mkdir -p cli/native/target/kaptan/bin
          cp target/linux/kaptan cli/native/target/kaptan/bin/kaptan-linux
      - run: >-
          mvn -B -ntp -P native -Dnative.optimize=2 -pl cli/archive -am verify -Dtest=none -Dit.test=NativeExecutableIT
          -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false
        env:
          LC_ALL: C.UTF-8
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: ${{ inputs.name }}
          path: cli/archive/target/kaptan-*-*-*.tar.gz
          if-no-files-found: error
