"""What several commands know about DNS, one folder for each subject. Nothing here imports a command."""
