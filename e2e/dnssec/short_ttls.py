"""`short_ttls MODULE SECONDS OPTIONS` runs a controller that assumes an emulator's TTL where no API tells it.

The real assumptions are an hour, a day and two days. All other waiting times stay as they are.
"""

import runpy
import sys
from importlib import import_module

from libdnsapi.api.status import dnssec
from libdnsapi.engine.zone.plan.dnssec import states

if __name__ == "__main__":
    module, ttl = sys.argv.pop(1), int(sys.argv.pop(1))
    states.ASSUMED_KEY_TTL = dnssec.UNSEEN_TTL = ttl
    if module == "cloudflare_controller":
        vars(import_module(f"{module}.dnssec"))["LARGEST_TTL"] = ttl
    runpy.run_module(module, run_name="__main__")
