"""Output of all commands: tables, JSON, YAML, errors and exit codes."""
