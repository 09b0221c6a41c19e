name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-26.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - name: The tag is the version of pom.xml
        run: grep -xF "  <version>${GITHUB_REF_NAME#v}</version>" pom.xml

  shards:
    needs: version
    uses: ./.github/workflows/nightly.yml
    with: {minutes: 1380}

  # tools/release checks the record too, but only after the executables are built.
  qualified:
    needs: shards
    runs-on: ubuntu-26.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          pattern: qualify-*
          path: target/shards
      # The maintainer runs upstream's conformance suite, and puts its line into the tag. The checkout drops that message.
      - name: Join the records
        run: |
          git fetch --force --depth=1 origin "$GITHUB_REF:$GITHUB_REF"
          cat target/shards/*/qualification.tsv >target/qualification.tsv
          git for-each-ref --format='%(contents)' "$GITHUB_REF" | grep '^upstream/conformance' >>target/qualification.tsv
      - run: tools/qualify --list
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: record
          path: target/qualification.tsv

  # The executable needs the C library of its builder or a newer one, so these are the oldest runners that GitHub keeps.
  linux:
    needs: qualified
    uses: ./.github/workflows/native.yml
    with: {runner: ubuntu-24.04, name: linux-amd64}

  linux-arm:
    needs: qualified
    uses: ./.github/workflows/native.yml
    with: {runner: ubuntu-24.04-arm, name: linux-aarch64}

  # The builder needs more memory than the standard macOS runners have. Later GraalVM releases have no build for Intel Macs.
  macos:
    needs: [linux, linux-arm]
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runner: macos-26-large, arch: amd64, graalvm: 25.0.1}
          - {runner: macos-26-xlarge, arch: aarch64, graalvm: "25"}
    uses: ./.github/workflows/native.yml
    with:
      runner: ${{ matrix.runner }}
      name: darwin-${{ matrix.arch }}
      graalvm: ${{ matrix.graalvm }}
      linux: linux-${{ matrix.arch }}

  # It waits for the experimental platforms, but does not need them to succeed.
  publish:
    needs: [linux, linux-arm, macos]
    if: ${{ !cancelled() && needs.linux.result == 'success' }}
    runs-on: ubuntu-26.04
    timeout-minutes: 120
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          pattern: '{linux,darwin}-*'
          path: target/executables
          merge-multiple: true
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: record
          path: target
      # Helm reads Docker's credentials too.
      - name: Import the key and log in to the registry
        run: |
          gpg --batch --import <<<"$GPG_PRIVATE_KEY"
          registry=${REGISTRY,,}
          docker login "${registry%%/*}" --username "$REGISTRY_USERNAME" --password-stdin <<<"$REGISTRY_PASSWORD"
          echo "REGISTRY=$registry" >>"$GITHUB_ENV"
        env:
          GPG_PRIVATE_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
          REGISTRY: ${{ vars.REGISTRY || format('ghcr.io/{0}', github.repository_owner) }}
          REGISTRY_USERNAME: ${{ vars.REGISTRY && secrets.REGISTRY_USERNAME || !vars.REGISTRY && github.actor }}
          REGISTRY_PASSWORD: ${{ vars.REGISTRY && secrets.REGISTRY_PASSWORD || !vars.REGISTRY && github.token }}
      - run: tools/release --publish --executables=target/executables --registry="$REGISTRY" --sources="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
        env:
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          GH_TOKEN: ${{ github.token }}
