# A tag v1.2.3 or v1.2.3-rc.1 publishes a release. A manual run does all steps before the push, and stops there.
# `make rehearsal` runs the same make targets with a registry on loopback.
name: release
on:
  push:
    tags: ["v*", "[0-9]*"] # also mistyped ones, so that the first job says what is wrong
  workflow_dispatch:
permissions:
  contents: read
env:
  REGISTRY_HOST: ghcr.io
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      base: ${{ steps.check.outputs.base }}
      final: ${{ steps.check.outputs.final }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      - id: check
        run: make release-check
  tests:
    needs: check
    uses: ./.github/workflows/ci.yaml
  kind:
    needs: check
    uses: ./.github/workflows/e2e.yaml
  images:
    needs: check
    uses: ./.github/workflows/images.yaml
    with:
      base: ${{ needs.check.outputs.base }}
  files:
    needs: [check, images]
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    env:
      BASE: ${{ needs.check.outputs.base }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          pattern: images-*
          merge-multiple: true
          path: .local/release
      - id: syft
        uses: anchore/sbom-action/download-syft@e22c389904149dbc22b58101806040fa8d37a610 # v0.24.0
      - run: make release-files
        env:
          SYFT: ${{ steps.syft.outputs.cmd }}
      - id: grype
        uses: anchore/scan-action/download-grype@e1165082ffb1fe366ebaf02d8526e7c4989ea9d2 # v7.4.0
      - run: make release-scan
        env:
          GRYPE: ${{ steps.grype.outputs.cmd }}
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: staged
          path: |
            dist
            .local/release/images
            .local/release/statements
          include-hidden-files: true
          if-no-files-found: error
          compression-level: 0
          retention-days: 7
  push:
    needs: [tests, kind, files]
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions:
      contents: read
      packages: write # the images and charts
      id-token: write # cosign signs as this workflow
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: staged
      - uses: sigstore/cosign-installer@881c63bd87e38389154debd8331404ce7ca8a3ab # v4.1.4
      - run: make release-push
        env:
          REGISTRY_TOKEN: ${{ secrets.GITHUB_TOKEN }}
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: dist
          path: dist
          if-no-files-found: error
  # Creating a release needs write access to the repository, so this job runs none of its code or dependencies.
  upload:
    needs: [check, push]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: dist
          path: dist
      - env:
          GH_TOKEN: ${{ secrets.GITHUB_TOKEN }}
          GH_REPO: ${{ github.repository }}
          IS_CANDIDATE: ${{ needs.check.outputs.final != 'true' }}
        run: |
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" dist/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --notes-file dist/NOTES.md --prerelease="$IS_CANDIDATE"
          fi
  # It comes last, because PyPI never takes a version twice. The repository's variable PUBLISH_PYPI turns it on.
  pypi:
    needs: [check, upload]
    if: vars.PUBLISH_PYPI == 'true' && needs.check.outputs.final == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: pypi
    permissions:
      id-token: write # trusted publishing
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: dist
          path: dist
      - run: pipx run uv==0.14.1 publish --trusted-publishing always dist/*.whl
