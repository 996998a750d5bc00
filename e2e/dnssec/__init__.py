"""DNSSEC with the real controllers, judged by Unbound and BIND as validating resolvers."""
