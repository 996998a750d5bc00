"""How the models are built. A program changes this before it imports the first one; see `runtime.imports`."""

has_descriptions = True
"""Whether each field gets its docstring as its description. For that, Python reads and parses the model's source."""

is_deferred = False
"""Whether a model's validator is built at its first use, and not when it is imported."""
