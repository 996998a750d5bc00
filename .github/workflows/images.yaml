# Builds all images on a machine of each architecture, starts each one, and scans it. It pushes nothing.
name: images
on:
  pull_request:
  schedule: # vulnerabilities also become known in weeks without a change
    - cron: "53 4 * * 2"
  workflow_dispatch:
  workflow_call: # a release takes its images from here
    inputs:
      base:
        description: The base image, with its digest.
        type: string
        required: true
permissions:
  contents: read
concurrency:
  group: images-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
env:
  REGISTRY_HOST: ghcr.io
jobs:
  build:
    name: images (${{ matrix.architecture }})
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 40
    strategy:
      matrix:
        include:
          - architecture: amd64
            runner: ubuntu-24.04
          - architecture: arm64
            runner: ubuntu-24.04-arm
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.14"
      - run: make release-image
        env:
          BASE: ${{ inputs.base }}
      # A release gives a base, and later scans the very SBOMs that it signs.
      - id: syft
        if: ${{ !inputs.base }}
        uses: anchore/sbom-action/download-syft@e22c389904149dbc22b58101806040fa8d37a610 # v0.24.0
      - id: grype
        if: ${{ !inputs.base }}
        uses: anchore/scan-action/download-grype@e1165082ffb1fe366ebaf02d8526e7c4989ea9d2 # v7.4.0
      - run: make release-sboms && make release-scan
        if: ${{ !inputs.base }}
        env:
          ARCHITECTURES: ${{ matrix.architecture }}
          GRYPE: ${{ steps.grype.outputs.cmd }}
          SYFT: ${{ steps.syft.outputs.cmd }}
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: inputs.base
        with:
          name: images-${{ matrix.architecture }}
          path: .local/release
          include-hidden-files: true
          if-no-files-found: error
          compression-level: 0
          retention-days: 7
