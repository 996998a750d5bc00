"""Which records of another type a takeover may remove. The engine and `kubectl dns explain` share it."""


def is_removable_type(type_: str) -> bool:
    """Return True for an address or a CNAME."""
    return type_ in {"A", "AAAA", "CNAME"}
