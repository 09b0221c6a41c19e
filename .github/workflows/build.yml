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
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp verify

  integration:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Pull the test images
        run: for image in busybox:1.36 nginx:1.27 nginx:1.28; do docker pull "$image"; done
      # Packet rules and the embedded engine need root. Tests whose tools are missing are skipped.
      - run: sudo --preserve-env=JAVA_HOME,PATH "$(command -v mvn)" -B -ntp -T2 -P integration verify

  # Also tests the action. On Linux, Pods run on the runner's Docker or inside one container; macOS runners have no Docker.
  cluster:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runner: ubuntu-24.04, engine: docker}
          - {runner: ubuntu-24.04, engine: container}
          - {runner: ubuntu-24.04-arm, engine: container}
          - {runner: macos-15, engine: simulated}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: azure/setup-kubectl@v4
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
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp -Dmaven.test.skip -pl junit/bundle -am install
      - run: mvn -B -ntp -pl junit/bundle verify
