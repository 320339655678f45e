# actionlint 1.7.12 does not know this runner of GitHub's.
self-hosted-runner:
  labels: [ubuntu-26.04]
