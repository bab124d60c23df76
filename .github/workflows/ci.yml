# These jobs have not run on GitHub yet. `.ci/run` runs the first three without the long system tests, and has passed on Debian 12.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  debian:
    name: Debian, ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm test
          - npm run test:system -- --half=1
          - npm run test:system -- --half=2
    runs-on: ubuntu-24.04
    # The tests unpack their servers and their browser from Debian's packages.
    container:
      image: node:26-bookworm
      # Killed processes of the tests need a parent that collects them.
      options: --init
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - run: ${{ matrix.command }}

  # The README's commands, with the browser that the machine has.
  other-systems:
    name: ${{ matrix.system }}
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - if: runner.os == 'macOS'
        run: brew install micromamba
      - run: npm run demo -- --once
      - run: npm test
