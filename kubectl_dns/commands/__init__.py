"""One folder for each command. `start.main` imports its module `command` only when the command is called."""
