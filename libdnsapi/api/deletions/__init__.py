"""The annotations, times and sentences of a deletion that waits: for its delay, or for a confirmation.

Core, the engine and the plugin must agree on them. The decisions are in the planners of core and the engine.
"""
