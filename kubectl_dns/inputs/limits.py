"""Limits for the files that commands read, so that a small file cannot take much time or memory."""

GENERATED_RECORDS = 100_000
"""The maximum number of records from all $GENERATE lines of a zone file. A /16 network needs 65,536."""
GENERATED_CHARACTERS = 20_000_000
GENERATED_WIDTH = 127
"""The width in a modifier such as ${0,3,d}. BIND and dnspython allow no more."""

INCLUDES = 10_000
"""The maximum number of $INCLUDE or !include directives in one import."""
INCLUDE_DEPTH = 16
REPEATED_CHARACTERS = 2_000_000
"""The maximum number of characters from files that are included more than once."""

ALIASED_NODES = 250_000
"""The number of nodes that YAML aliases may add to any file."""
ALIASED_PER_NODE = 50
"""The number of nodes that aliases may add for each written node. A large file may use an anchor in every record."""
MOST_ALIASED_NODES = 10_000_000
NODE_CHARACTERS = 32
"""This many characters of a string count as one more node."""
DEPTH = 128
"""The maximum nesting of lists and objects. It leaves room for the deepest `options` that admission allows."""

SUBSTITUTED_CHARACTERS = 2_000_000
"""The maximum number of characters that variables may add to ExternalDNS's arguments. It is Linux's default limit."""
