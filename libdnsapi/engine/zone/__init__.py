"""Brings one zone at a provider, with its record sets, to the state that the ledger describes.

A pass is gather (caches) → observe (provider) → plan (pure) → apply (one write each). Passes repeat while they make
progress. The ledger is the ZoneUnit and its slices. This controller reads their spec and writes their status.

Guarantees, and the modules that keep them:
- Before each write to the provider, its intent is stored in `status.provider.state` [apply.applier, model.state].
- Only records that the status or a stored intent proves to be ours are changed or deleted [plan.evidence.ownership].
- An accepted change is over when a read shows it [plan.evidence.phases].
- A record stays until its successor can be created [plan.names.successors].
- A failed or partial list proves nothing [observe.observer, memory.listing].
- A zone is created once, even after a crash [plan.zone.provider_zone].
- A wrong record does not delay the others [plan.sending.refused_batches].
"""
