"""Files that `make generate` writes: help texts and completions."""
