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
    - path: target/archives/ubuntu-24.04/kaptan-{{projectVersion}}.tar.gz
    - path: target/archives/ubuntu-24.04/kaptan-{{projectVersion}}.zip
    - path: target/archives/ubuntu-24.04/kaptan-{{projectVersion}}.cdx.json
    - path: target/archives/ubuntu-24.04/kaptan-{{projectVersion}}-linux-amd64.tar.gz
    - path: target/archives/ubuntu-24.04-arm/kaptan-{{projectVersion}}-linux-aarch64.tar.gz
