# Pins move by pull requests, which every check runs on.
version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
  - package-ecosystem: uv
    directory: /
    schedule: {interval: weekly}
    groups:
      python: {patterns: ["*"]}
  - package-ecosystem: docker
    directories: [/, /providers]
    schedule: {interval: weekly}
  - package-ecosystem: gomod
    directories: [/e2e/**]
    schedule: {interval: monthly}
