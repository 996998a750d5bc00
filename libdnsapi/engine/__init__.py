"""The controllers that every provider needs. A provider adds only how it writes records and makes calls.

The loose modules are the interface to a provider, which `libdnsapi.provider` exports. `rest` and `budget` are parts
from which a provider builds its calls. `zone`, `zoneclass` and `identity` are the three controllers. They share
`cluster`, `watches` feeds them, and `assembly` starts them.
"""
