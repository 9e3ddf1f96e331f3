name: Nightly

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    # One job may take six hours, so the parts are dealt out to several.
    strategy:
      fail-fast: false
      matrix:
        share: [1, 2, 3, 4, 5, 6]
    container:
      image: node:26-bookworm
      options: --privileged --init --shm-size 4g
    steps:
      # The tests of upgrades build earlier releases.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm ci
      - run: .ci/nightly --list | cut -d ' ' -f 1 | split -n "r/$SHARE" | xargs .ci/nightly peers debian13 guest-peers
        shell: bash
        env:
          SHARE: ${{ matrix.share }}/${{ strategy.job-total }}
