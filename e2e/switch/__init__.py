"""The switch from ExternalDNS, for the end-to-end suite and for `make interop`.

`zones` has one zone at each provider, `installation` an ExternalDNS with its records, and `workloads` its objects.
`reader` types the migration page, in the order of `steps`, while `queries` asks for every name. `providers` and
`fixtures` put all that on the local stack. `proxy` is the switch with Cloudflare's options.
"""
