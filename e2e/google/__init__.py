"""The controller for Google Cloud DNS beside a local stack, and its example on the emulator."""
