# The quickstart on each minor version of Kubernetes that has no packages on conda-forge; `make test-all` tries the others.
name: kubernetes
on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  quickstart:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    env:
      DNSAPI_PINNED: "1" # the etcd that envtest has for each version; conda-forge's is older
    strategy:
      fail-fast: false
      matrix:
        # Add a version when envtest-releases.yaml of kubernetes-sigs/controller-tools lists it.
        kubernetes: ["1.35", "1.36", "1.37"]
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      - run: make kubernetes-versions KUBERNETES=${{ matrix.kubernetes }}
