self-hosted-runner:
  # GitHub hosts all but the first. actionlint 1.7.12 does not know them.
  labels: [debian-12, ubuntu-26.04, ubuntu-26.04-arm]
