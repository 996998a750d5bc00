"""The parts specific to a Route53Identity: regions, roles and their policy, the account, and zone discovery."""
