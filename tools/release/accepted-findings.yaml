# The vulnerabilities that do not fail `make release-scan`, as a configuration of Grype.
# CONTRIBUTING.md says when and how to add one, under "Accept a finding of the scan".
ignore: []
