name: nightly

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  # A job may take six hours. The next one continues from the record, with the shards that have waited longest.
  qualify:
    strategy:
      fail-fast: false
      matrix:
        group: [verify, integration, nightly, etcd, executable]
    # tools/install-test-tools needs Debian 12, which GitHub does not host.
    runs-on: [self-hosted, linux, debian-12]
    timeout-minutes: 360
    env:
      RECORD: target/qualification.tsv
    steps:
      - uses: actions/checkout@v5
      - uses: graalvm/setup-graalvm@v1
        with:
          distribution: graalvm-community
          java-version: 25
          set-java-home: ${{ matrix.group == 'executable' }}
      - uses: actions/cache/restore@v4
        with:
          path: ${{ env.RECORD }}
          key: qualify-${{ matrix.group }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: qualify-${{ matrix.group }}-
      - run: sudo -E env "PATH=$PATH" tools/install-test-tools
      - run: sudo -E env "PATH=$PATH" tools/qualify --record="$RECORD" --minutes=320 '${{ matrix.group }}/*'
      - if: always()
        run: sudo chown -R "$(id -u):$(id -g)" .
      - if: always()
        uses: actions/cache/save@v4
        with:
          path: ${{ env.RECORD }}
          key: qualify-${{ matrix.group }}-${{ github.run_id }}-${{ github.run_attempt }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: qualify-${{ matrix.group }}
          path: target/qualif*
