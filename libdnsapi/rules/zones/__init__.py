"""How Zones relate: parents and children, leaders and followers, active and passive clusters, public and private."""
