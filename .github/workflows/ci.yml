name: CI

on:
  push:
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch: # runs the nightly jobs

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  verify:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/setup
        with:
          cache: verify
      - run: ./mvnw --batch-mode --no-transfer-progress verify
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-verify
          path: '**/target/*-reports/'

  # Also runs the tests that need root, the release check and the smoke test with real pods.
  all-checks:
    name: .ci/run
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: ./.github/actions/setup
        with:
          cache: all-checks
      - uses: actions/setup-python@v5 # builds the site
        with:
          python-version-file: .python-version
      - run: .github/as-root .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-all-checks
          path: |
            **/target/*-reports/
            hcp-e2e/results/

  verify-full:
    name: verify at full size
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/setup
        with:
          cache: verify
      - run: ./mvnw --batch-mode --no-transfer-progress verify -Dhcp.full=true
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-full
          path: '**/target/*-reports/'

  e2e:
    name: e2e ${{ matrix.suite }}
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        suite: # not kamaji, whose recorded tenant is not part of this repository
          - tenant
          - node-loss
          - rollouts
          - keys
          - workers
          - addresses
          - shared-etcd
          - postgresql
          - moves
          - backup
          - operator
          - crashes
          - cluster-api
          - embedding
          - cost
          - nightly
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # some suites build earlier commits
      - uses: ./.github/actions/setup
        with:
          cache: e2e-${{ matrix.suite }}
      - run: .github/as-root examples/run e2e ${{ matrix.suite }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: results-${{ matrix.suite }}
          path: hcp-e2e/results/
