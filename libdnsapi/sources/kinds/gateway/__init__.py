"""Routes of the Gateway API: which Gateways and listeners a route is attached to, and under which names."""
