"""The controller for Cloudflare beside a local stack, and its example on the emulator."""
