# Pins move by pull requests, which every check runs on. The Go modules are left out: the support page names their
# versions, so a person moves both together.
version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
    groups:
      actions: {patterns: ["*"]}
  - package-ecosystem: uv
    directory: /
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
    groups:
      python: {patterns: ["*"]}
  - package-ecosystem: npm
    directory: /headlamp
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
    groups:
      headlamp: {patterns: ["*"]}
  - package-ecosystem: docker
    directories: [/, /providers]
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
