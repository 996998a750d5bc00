"""Limits for the files that commands read, so that a small file cannot take much time or memory."""

GENERATED_RECORDS = 100_000
"""Records from all $GENERATE lines of a zone file. A network of 16 bits has 65,536."""
GENERATED_CHARACTERS = 20_000_000
GENERATED_WIDTH = 127
"""The width in a modifier such as ${0,3,d}. BIND and dnspython allow no more."""

INCLUDES = 10_000
"""Uses of $INCLUDE or !include in one import."""
INCLUDE_DEPTH = 16
REPEATED_CHARACTERS = 2_000_000
"""Characters from files that were included before."""

ALIASED_NODES = 250_000
"""Nodes that YAML aliases may add to any file."""
ALIASED_PER_NODE = 50
"""Nodes that they may add for each written node: a large file may use an anchor in every record."""
MOST_ALIASED_NODES = 10_000_000
NODE_CHARACTERS = 32
"""So many characters of a text count as one more node."""
DEPTH = 128
"""Levels of lists and objects. It leaves room for the deepest `options` that admission allows."""

SUBSTITUTED_CHARACTERS = 2_000_000
"""Characters that variables add to an installation of ExternalDNS. Linux starts no program with more, by default."""
