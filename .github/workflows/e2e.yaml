# The same end-to-end suite on a real cluster: images, charts, probes and Services included.
name: e2e
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call: # a release runs it first
permissions:
  contents: read
concurrency:
  group: e2e-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  kind:
    name: kind (${{ matrix.kubernetes }})
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # A node image works only with some versions of kind. Take all three values from the notes of one release.
        include:
          - kubernetes: v1.31.14
            kind: v0.31.0
            digest: sha256:6f86cf509dbb42767b6e79debc3f2c32e4ee01386f0489b3b2be24b0a55aac2b
          - kubernetes: v1.36.1
            kind: v0.32.0
            digest: sha256:3489c7674813ba5d8b1a9977baea8a6e553784dab7b84759d1014dbd78f7ebd5
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
          fetch-depth: 0 # the last release comes out of the history
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      # The kinds of the Gateway API, Istio and ExternalDNS come from their Go modules.
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: "1.27"
          cache: false
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with:
          version: ${{ matrix.kind }}
          node_image: kindest/node:${{ matrix.kubernetes }}@${{ matrix.digest }}
          kubectl_version: ${{ matrix.kubernetes }}
          config: e2e/kind.yaml
          cluster_name: dnsapi
      - run: make e2e-kind
      - if: failure()
        run: tail -n 50 .local/kind/*.log
