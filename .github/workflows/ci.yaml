# Every change gets `.ci/run`, which has the main scenarios of each kind of test.
# So does a release. Each night and by hand, `make test-all` runs instead, which has all of them.
name: ci
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "29 3 * * *"
  workflow_dispatch:
  workflow_call: # a release runs it first
permissions:
  contents: read
concurrency:
  group: ci-${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150 # `make test-all` takes well over an hour on two slow cores
    env:
      # When the release calls this workflow, `github.workflow` is the release's name.
      EVERYTHING: ${{ github.workflow == 'ci' && (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
          fetch-depth: 0 # an earlier version runs out of the history
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: "1.27"
          cache: false
      # Control plane, helm and promtool are downloaded once per pin.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cache/dnsapi
          key: dnsapi-${{ runner.os }}-${{ hashFiles('e2e/**/go.sum', 'e2e/toolchain/**/*.py', 'uv.lock') }}
      # Unbound asks only port 53, and Ubuntu restricts the user namespaces that would give it to the tests.
      - run: sudo sysctl net.ipv4.ip_unprivileged_port_start=53
      - if: env.EVERYTHING != 'true'
        run: .ci/run
      - if: env.EVERYTHING != 'true'
        run: make demos
      - if: env.EVERYTHING == 'true'
        run: make test-all # it has the demos
      - if: failure()
        uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: logs
          path: |
            .local/**/logs
            .local/**/*.log
          include-hidden-files: true
          if-no-files-found: ignore
  # The README's first command as a new user runs it, without a cache. Each platform has other packages at conda-forge.
  demo:
    name: demo (${{ matrix.runner }})
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      - run: make demo
      - if: failure()
        run: tail -n 50 .local/logs/*.log .local/controlplane/logs/*.log
  # Users may install the package with the newest Python. This runner's glibc is new enough for the wheel of orjson.
  newest-python:
    if: github.workflow == 'ci' && (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch')
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    env:
      UV_PYTHON: "3.15" # otherwise make takes the Python of .python-version
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.15"
      - run: make demo
      - run: make unit-plugin
  # The other jobs compare our tables with a pinned release of ExternalDNS. This one notices what a new release changes.
  newest-external-dns:
    if: github.workflow == 'ci' && (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch')
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: "1.27"
          cache: false
      - run: make interop-tables SOURCE=latest
  # What an image holds: known vulnerabilities, and licences. The lock file pins every package by hash.
  supply-chain:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      - run: make audit
      - run: make licences
  docs:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      - run: make docs
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: site
          path: site
