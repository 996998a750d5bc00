"""Builds a release: `make dist` writes its files, and `make images` pushes its images."""
