"""How people see an alias whose target is a resource id."""

ALIAS_TO = "alias to "


def shown_alias(resource_id: str) -> str:
    """Return kind and name of an alias's target. Its whole id would show the subscription."""
    _, provider, rest = resource_id.lower().partition("/providers/")
    return ALIAS_TO + (rest.partition("/")[2] if provider else "a resource")
