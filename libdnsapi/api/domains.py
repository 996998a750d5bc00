"""How a name relates to a domain. Both are in lower case, without a final dot.

The models use these rules, so they cannot be in `libdnsapi.dns.names`, which imports the models.
"""

APEX = "@"


def is_subdomain(name: str, suffix: str) -> bool:
    """Return True if `name` equals `suffix` or is below it.

    Only whole labels count: a.example.com is below example.com.
    """
    return name == suffix or is_below(name, suffix)


def is_below(name: str, domain: str) -> bool:
    """Return True if a name is below a domain, at any depth. The domain itself is not."""
    return name.endswith(f".{domain}")


def fqdn(record_name: str, domain: str) -> str:
    """Return the full owner name without a final dot. `@` is the domain itself, and `*` stays `*`."""
    return domain if record_name == APEX else f"{record_name}.{domain}"


def relative_name(name: str, domain: str, *, apex: str = APEX) -> str:
    """Return a full name without its domain, or `apex` for the domain itself. A name outside the domain stays whole."""
    return apex if name == domain else name.removesuffix(f".{domain}")
