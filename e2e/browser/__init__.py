"""The console in Chromium, on a local stack: `make browser` and `make demo-ui`."""
