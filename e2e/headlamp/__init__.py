"""Tests of the plugin for Headlamp. They need Node.js, so only `make headlamp` runs them."""
