"""`make live`: the conformance suite and probes of what the emulators assume, in a zone that the user names.

`fence` is the only way to write there. `providers` has each provider's probes, and how to start its emulator.
`signing` is optional, and works in a new zone of its own.
"""
