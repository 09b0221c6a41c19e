# Creates a draft GitHub release from the archives that workflows/release.yml builds.
# A tag that differs from the version in pom.xml fails, because the files below do not exist.
project:
  name: kaptan
  description: A Kubernetes-compatible control plane and node agent for the JVM
  license: Apache-2.0
  authors: [The maintainers of Kaptan]
  copyright: The maintainers of Kaptan

release:
  github:
    draft: true
    skipTag: true
    changelog:
      external: CHANGELOG.md

files:
  artifacts:
    - path: cli/archive/src/install.sh
    - path: target/archives/SHA256SUMS
    - path: target/archives/java/kaptan-{{projectVersion}}.tar.gz
    - path: target/archives/java/kaptan-{{projectVersion}}.zip
    - path: target/archives/java/kaptan-{{projectVersion}}.cdx.json
    - path: target/archives/linux-amd64/kaptan-{{projectVersion}}-linux-amd64.tar.gz
  globs:
    - pattern: "glob:target/archives/{linux-aarch64,darwin-*}/kaptan-*.tar.gz"
