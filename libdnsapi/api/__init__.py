"""What the API's objects contain, and what their words mean. Pure data: CRDs and reference pages are generated from it.

The kinds are in `dns`, `externaldns` and `providers`, one in each file. The vocabulary of their statuses is in
`conditions`, `reasons` and `status`, and what a person should do about it is in `advice`. A rule that compares objects
belongs in `libdnsapi.rules`.

The plugin's help imports `names`, `printable` and `provider_table`, so these must not import a model.
"""
