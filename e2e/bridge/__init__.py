"""The bridge beside a local stack, and its example on a fake webhook provider."""
