name: nightly

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:
  workflow_call:
    inputs:
      minutes: {type: number, required: true, description: The time for each group of shards}

permissions:
  contents: read

concurrency:
  group: qualify-${{ github.ref }}

jobs:
  # A night is too short for all shards. The next job continues from the record, with the shards that have waited longest.
  qualify:
    strategy:
      fail-fast: false
      matrix:
        group: [verify, integration, nightly, etcd, executable]
    # tools/install-test-tools needs Debian 12, which GitHub does not host.
    runs-on: [self-hosted, linux, debian-12]
    timeout-minutes: 1440
    env:
      RECORD: target/qualification.tsv
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: graalvm/setup-graalvm@0def53c0fd8534bc13416c9469f5be45265824fd # v1.6.3
        with:
          distribution: graalvm-community
          java-version: 25
          set-java-home: ${{ matrix.group == 'executable' }}
      - uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: ${{ env.RECORD }}
          key: qualify-${{ matrix.group }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: qualify-${{ matrix.group }}-
      - run: sudo -E env "PATH=$PATH" tools/install-test-tools
      - name: Install what testing/vm needs
        run: sudo apt-get install -y --no-install-recommends systemd kmod cpio nfs-kernel-server apparmor selinux-policy-default policycoreutils
      - run: sudo -E env "PATH=$PATH" tools/qualify --record="$RECORD" --minutes=${{ inputs.minutes || 320 }} '${{ matrix.group }}/*'
      - if: always()
        run: sudo chown -R "$(id -u):$(id -g)" .
      - if: always()
        uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: ${{ env.RECORD }}
          key: qualify-${{ matrix.group }}-${{ github.run_id }}-${{ github.run_attempt }}
      - if: always()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: qualify-${{ matrix.group }}
          path: target/qualif*

  # Upstream's published suite and images, for the newest patch of the release that Kaptan serves.
  conformance:
    if: ${{ !inputs.minutes }} # a release has the result in its tag
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Download the suite
        run: |
          release=https://dl.k8s.io/release/$(curl -fsSL https://dl.k8s.io/release/stable-1.37.txt)
          for archive in test client; do
            curl -fsSL "$release/kubernetes-$archive-linux-amd64.tar.gz" | tar -xz -C "$RUNNER_TEMP"
          done
      - run: ./kaptan version
      - run: >-
          sudo -E env "PATH=$RUNNER_TEMP/kubernetes/client/bin:$PATH"
          testing/conformance/run "$RUNNER_TEMP/kubernetes/test/bin/e2e.test" --engine embedded
      - if: always()
        run: sudo chown -R "$(id -u):$(id -g)" .
      - if: always()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: conformance
          path: |
            target/conformance
            target/qualification.tsv
