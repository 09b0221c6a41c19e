name: build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: build-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-26.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp verify

  # tools/install-test-tools needs Debian 12, which GitHub does not host. No pull request runs there.
  integration:
    if: github.event_name == 'push'
    runs-on: [self-hosted, linux, debian-12]
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: sudo -E env "PATH=$PATH" .ci/run # fails if a test was skipped
      - if: always()
        run: sudo chown -R "$(id -u):$(id -g)" .

  # Also tests the action. On Linux, Pods run on the runner's Docker or inside one container; macOS runners have no Docker.
  cluster:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runner: ubuntu-24.04, engine: docker}
          - {runner: ubuntu-26.04, engine: docker}
          - {runner: ubuntu-26.04, engine: container}
          - {runner: ubuntu-26.04-arm, engine: container}
          - {runner: macos-26, engine: simulated}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: azure/setup-kubectl@bda439f5f36b99b262ebdcd3613869bddb064c8e # v5.2.0
      - uses: ./.github/actions/setup-kaptan
        with:
          engine: ${{ matrix.engine }}
      - run: |
          kubectl create deployment hello --image=kaptan.dev/hello:1
          kubectl rollout status deployment/hello --timeout=2m
          kaptan status
          kaptan reset

  # The kaptan command needs WSL on Windows. The JUnit libraries do not.
  windows:
    runs-on: windows-2025
    timeout-minutes: 45
    defaults:
      run:
        shell: bash # PowerShell splits -Dmaven.test.skip at its first dot
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp -Dmaven.test.skip -pl junit/bundle -am install
      - run: mvn -B -ntp -pl junit/bundle verify
