name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The peers are Debian 12's, and the live suites create namespaces and mounts.
    container:
      image: node:26-bookworm
      options: --privileged --init --shm-size 1g
    steps:
      # The test of the rolling upgrade builds the previous release.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
