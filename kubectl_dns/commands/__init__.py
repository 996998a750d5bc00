"""One module for each command. `main` imports a module only when its command is called."""
