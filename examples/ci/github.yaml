# A job that shows in the summary of a pull request what it would do to DNS. Copy it to .github/workflows/dns.yaml.
#
# DNS_PLAN_KUBECONFIG is a kubeconfig with the token of the account in account.yaml. Pull requests of forks get no secrets:
# for them the manifests are checked without a cluster.
name: dns
on: pull_request
permissions: {contents: read}
jobs:
  plan:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    env:
      KUBECONFIG_CONTENT: ${{ secrets.DNS_PLAN_KUBECONFIG }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with: {ref: "${{ github.base_ref }}", path: .old}
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with: {python-version: "3.14"}
      - run: pipx install --python python3.14 'dnsapi[cli] @ git+https://HOST/PATH'
      - run: |
          (umask 077; printf '%s' "$KUBECONFIG_CONTENT" > "$RUNNER_TEMP/kubeconfig")
          export KUBECONFIG="$RUNNER_TEMP/kubeconfig"
          dnsapi plan --filename deploy --old .old/deploy --output markdown \
            $([ -n "$KUBECONFIG_CONTENT" ] || echo --offline) >> "$GITHUB_STEP_SUMMARY"
