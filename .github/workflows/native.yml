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
      - uses: actions/checkout@v5
      - uses: azure/setup-kubectl@v4
      - uses: graalvm/setup-graalvm@v1
        with:
          distribution: graalvm-community
          java-version: ${{ inputs.graalvm }}
          cache: maven
      - if: inputs.linux != ''
        uses: actions/download-artifact@v5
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
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ inputs.name }}
          path: cli/archive/target/kaptan-*-*-*.tar.gz
          if-no-files-found: error
