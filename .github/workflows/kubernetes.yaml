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
    strategy:
      fail-fast: false
      matrix:
        # Add a version when Kubernetes releases it.
        kubernetes: ["1.35", "1.36", "1.37"]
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
      - name: Get the control plane
        env:
          MINOR: ${{ matrix.kubernetes }}
        run: |
          mkdir "$RUNNER_TEMP/assets"
          go -C e2e/controlplane/etcd build -o "$RUNNER_TEMP/assets/etcd" .
          cd "$RUNNER_TEMP/assets"
          version=$(curl -fsSL "https://dl.k8s.io/release/stable-$MINOR.txt")
          for program in kube-apiserver kube-controller-manager; do
            url="https://dl.k8s.io/$version/bin/linux/amd64/$program"
            curl -fsSLO "$url"
            echo "$(curl -fsSL "$url.sha256")  $program" | sha256sum --check
            chmod +x "$program"
          done
      - run: make kubernetes-versions KUBERNETES=${{ matrix.kubernetes }}
        env:
          KUBEBUILDER_ASSETS: ${{ runner.temp }}/assets
