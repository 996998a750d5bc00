# A job that shows what a merge request would do to DNS. Include it in .gitlab-ci.yml.
#
# KUBECONFIG is a variable of type File: a kubeconfig with the token of the account in account.yaml. The image needs Python
# 3.14, git and kubectl.
dns-plan:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  script:
    - python3.14 -m venv /tmp/dnsapi
    - . /tmp/dnsapi/bin/activate
    - python3.14 -m pip install 'dnsapi[cli] @ git+https://HOST/PATH'
    - git worktree add .old "origin/$CI_MERGE_REQUEST_TARGET_BRANCH_NAME"
    - dnsapi plan --filename deploy --old .old/deploy
