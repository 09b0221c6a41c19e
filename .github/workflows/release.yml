name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  archives:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp -P archive verify
      - uses: actions/upload-artifact@v4
        with:
          name: java
          path: cli/archive/target/kaptan-*
          if-no-files-found: error

  # The executable needs the C library of its builder or a newer one, so these are the oldest runners.
  linux:
    uses: ./.github/workflows/native.yml
    with: {runner: ubuntu-22.04, name: linux-amd64}

  linux-arm:
    uses: ./.github/workflows/native.yml
    with: {runner: ubuntu-22.04-arm, name: linux-aarch64}

  # The builder needs more memory than the standard macOS runners have. Later GraalVM releases have no build for Intel Macs.
  macos:
    needs: [linux, linux-arm]
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runner: macos-15-large, arch: amd64, graalvm: 25.0.1}
          - {runner: macos-15-xlarge, arch: aarch64, graalvm: "25"}
    uses: ./.github/workflows/native.yml
    with:
      runner: ${{ matrix.runner }}
      name: darwin-${{ matrix.arch }}
      graalvm: ${{ matrix.graalvm }}
      linux: linux-${{ matrix.arch }}

  # It waits for the experimental platforms, but does not need them to succeed.
  publish:
    needs: [archives, linux, linux-arm, macos]
    if: ${{ !cancelled() && needs.archives.result == 'success' && needs.linux.result == 'success' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/download-artifact@v5
        with:
          path: target/archives
      # install.sh finds the archives by this list.
      - run: |
          for file in */kaptan-*; do (cd "${file%/*}" && sha256sum "${file##*/}"); done >SHA256SUMS
        working-directory: target/archives
      - id: version
        run: echo "version=${GITHUB_REF_NAME#v}" >>"$GITHUB_OUTPUT"
      - uses: jreleaser/release-action@v2
        with:
          arguments: full-release --config-file .github/jreleaser.yml --basedir .
        env:
          JRELEASER_PROJECT_VERSION: ${{ steps.version.outputs.version }}
          JRELEASER_GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
