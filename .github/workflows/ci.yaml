# Every change: the whole check on a machine without a cluster, exactly what `make test` does at a desk.
name: ci
on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # a release runs it first
permissions:
  contents: read
concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    env:
      DNSAPI_PINNED: "1" # the Kubernetes, etcd and helm that the Go modules pin, where packages may be older
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          fetch-depth: 0 # an earlier version runs out of the history
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.13"
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: "1.26"
          cache: false
      # Control plane, helm and promtool are got or built once per pin.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cache/dnsapi
          key: dnsapi-${{ runner.os }}-${{ hashFiles('e2e/**/go.sum', 'uv.lock') }}
      # Unbound asks only port 53, and Ubuntu restricts the user namespaces that would give it to the tests.
      - run: sudo sysctl net.ipv4.ip_unprivileged_port_start=53
      - run: .ci/run
      - name: what the README tells a newcomer to type
        run: |
          make demo
          KEEP=1 make demo
          make status
          make down
      - if: failure()
        uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: logs
          path: |
            .local/**/logs
            .local/**/*.log
          include-hidden-files: true
          if-no-files-found: ignore
  # What an image holds: known vulnerabilities, and licences. The lock file pins every package by hash.
  supply-chain:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.13"
      - run: pip install uv==0.13.9
      - name: known vulnerabilities
        run: |
          uv export --frozen --all-extras --no-dev --no-emit-project --format requirements-txt --output-file shipped.txt
          # strict: a package that the index does not tell about is a failure, not a line of output.
          uvx pip-audit==2.10.1 --strict --requirement shipped.txt --require-hashes --disable-pip
      - name: licences
        run: |
          make env
          .venv/bin/python -m tools.licences
  docs:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.13"
      - run: make docs
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: site
          path: site
  oldest-python:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.11"
      - run: make check
