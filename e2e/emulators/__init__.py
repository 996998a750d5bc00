"""Emulators of the providers' APIs, served on loopback addresses.

Each has a folder. They share `program` (the inside of an emulator's process) and `client` (how tests start and ask it).
"""
