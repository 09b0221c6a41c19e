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
      - uses: azure/setup-kubectl@bda439f5f36b99b262ebdcd3613869bddb064c8e # v5.2.0
      - uses: graalvm/setup-graalvm@0def53c0fd8534bc13416c9469f5be45265824fd # v1.6.3
        with:
          distribution: graalvm-community
          java-version: ${{ inputs.graalvm }}
          cache: maven
      - if: inputs.linux != ''
        uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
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
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: ${{ inputs.name }}
          path: cli/archive/target/kaptan-*-*-*.tar.gz
          if-no-files-found: error
