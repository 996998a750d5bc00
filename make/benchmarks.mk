##@ Benchmarks

.PHONY: bench-zone bench-start bench-pace bench-peer bench-failover bench-servers bench-import bench-takeover bench-protection
.PHONY: bench-grants bench-certificates bench-files bench-change bench-cluster bench-zones bench-webhook
.PHONY: bench-failover-flood bench-history bench-plan bench-sources bench-console bench-followers bench-unmanaged
.PHONY: bench-teams bench-first-address bench-switch bench-rebuild bench-namespaces bench-preview bench-rules bench-large-objects
.PHONY: bench-large-namespace bench-plugin trials

N ?= 10000
ZONES ?= 200
RECORDS ?= 100000
# Each target passes BENCH_ARGS to its modules: `--help` lists their options, which include smaller sizes.

trials: $(VENV) ## every benchmark at its smallest size, to see that it still runs; TRIAL_ARGS="-k bench-pace" for one
	$(call say,trials of the benchmarks)
	@$(PYTEST) $(TRIAL_ARGS) tests/benchmarks/test_trials.py

bench-zone: $(VENV) ## one zone of N=10000 record sets: bulk, single changes, a restart, memory, the load at rest; JSON lines
	@$(PY) -m benchmarks.zone --records $(N) $(BENCH_ARGS)

bench-pace: $(VENV) ## N record sets and single edits at the pace of a real account, also while other zones are filled, each figure with its goal; JSON lines
	@$(PY) -m benchmarks.pace --records $(N) $(BENCH_ARGS)

bench-peer: $(VENV) ## N record sets and single edits, beside EXTERNAL_DNS=PATH; JSON lines
	@$(PY) -m benchmarks.peer --records $(N) $(call given,EXTERNAL_DNS,external-dns) $(BENCH_ARGS)

bench-failover: $(VENV) ## a Gateway's new address reaches DNS; PROVIDER=route53, cloudflare or bind, BULK=routes, ingresses, deletions or cnames, SHAPE=ROUTES/ZONES RUNS=3 BESIDE=COMMIT, beside EXTERNAL_DNS=PATH; JSON lines
	@$(PY) -m benchmarks.failover $(call given,PROVIDER,provider) $(call given,BULK,bulk) $(call given,SHAPE,shape) $(call given,RUNS,runs) $(call given,BESIDE,beside) $(call given,EXTERNAL_DNS,external-dns) $(BENCH_ARGS)

bench-failover-flood: $(VENV) ## a team's 100 hosts get a new address, at rest and during another team's flood; RUNS=3; JSON lines
	@$(PY) -m benchmarks.failover_flood $(call given,RUNS,runs) $(BENCH_ARGS)

bench-switch: $(VENV) ## NAMES=1000 move to another cluster, beside a failover within one; RUNS=3; JSON lines
	@$(PY) -m benchmarks.active_passive $(call given,NAMES,names) $(call given,RUNS,runs) $(BENCH_ARGS)

bench-rebuild: $(VENV) ## a rebuilt cluster takes NAMES=1000 Ingresses back, beside failovers within one; RUNS=1; JSON lines
	@$(PY) -m benchmarks.active_passive_rebuild $(call given,NAMES,names) $(call given,RUNS,runs) $(BENCH_ARGS)

bench-first-address: $(VENV) ## 1,000 routes get their first address; PROVIDER=route53, cloudflare or bind, RUNS=3 BESIDE=COMMIT, beside EXTERNAL_DNS=PATH; JSON lines
	@$(PY) -m benchmarks.first_address $(call given,PROVIDER,provider) $(call given,RUNS,runs) $(call given,BESIDE,beside) $(call given,EXTERNAL_DNS,external-dns) $(BENCH_ARGS)

bench-teams: $(VENV) ## one of 1,000 teams edits beside a neighbour that misbehaves; RUNS=3, beside EXTERNAL_DNS=PATH; JSON lines
	@$(PY) -m benchmarks.teams $(call given,RUNS,runs) $(call given,EXTERNAL_DNS,external-dns) $(BENCH_ARGS)

SERVER ?= bind
bench-servers: $(VENV) ## new records, single edits and rest on a DNS server: SERVER=bind, knot or powerdns; JSON lines
	@$(PY) -m benchmarks.servers --server $(SERVER) $(BENCH_ARGS)

bench-import: $(VENV) ## a zone file of N record sets is imported and adopted on that server; JSON lines
	@$(PY) -m benchmarks.servers --server $(SERVER) --adopt $(N) $(BENCH_ARGS)

# The controller reads each name again before adopting it, so RecordSets that arrive more slowly cost more calls.
bench-takeover: $(VENV) ## calls, writes, CPU and memory when 1,250 and 5,000 records are taken over by ExternalDNS's markers, in memory; JSON lines
	@$(PY) -m benchmarks.takeover $(BENCH_ARGS)

bench-unmanaged: $(VENV) ## N unmanaged records are listed; the calls, writes and CPU of the start, of rest and of single edits, in memory; JSON lines
	@$(PY) -m benchmarks.unmanaged --records $(N) $(BENCH_ARGS)

bench-protection: $(VENV) ## calls, writes, CPU and memory when 1,250 and 5,000 RecordSets of a protected Zone are deleted and applied again, in memory; JSON lines
	@$(PY) -m benchmarks.protection $(BENCH_ARGS)

bench-grants: $(VENV) ## writes and size of ZoneGrants, and core's memory, with 1,000 namespaces and 5,000 deletions in one of them; JSON lines
	@$(PY) -m benchmarks.grants $(BENCH_ARGS)

bench-certificates: $(VENV) ## 200 renewals in a protected Zone at Route 53; MODEL=all-at-once, no-self-check or default (45 minutes); JSON lines
	@$(PY) -m benchmarks.acme $(call given,MODEL,model) $(call given,INSYNC,insync) $(call given,SLEEP,sleep) $(BENCH_ARGS)

bench-files: $(VENV) ## CPU and memory of `kubectl dns import` for N and 10 N records in each format; JSON lines
	@$(PY) -m benchmarks.imports --records $(N) $(BENCH_ARGS)

bench-followers: $(VENV) ## a follower of 100 and of N records: time, CPU and requests of the first fill, single edits, rest and a restart; JSON lines
	@$(PY) -m benchmarks.followers --sizes 100 $(N) $(BENCH_ARGS)

bench-change: $(VENV) ## what one change costs in zones of 20 to 10,000 records, and how that grows; JSON lines
	@$(PY) -m benchmarks.change $(BENCH_ARGS)

bench-cluster: $(VENV) ## a settled cluster of ZONES=200 and RECORDS=100000 from the controllers' start until every zone has had its first drift check; JSON lines
	@$(PY) -m benchmarks.cluster --zones $(ZONES) --records $(RECORDS) $(BENCH_ARGS)

bench-start: $(VENV) ## full caches, the first edit and a standby, with up to 100,000 records; RUNS=3 BESIDE=COMMIT; JSON lines
	@$(PY) -m benchmarks.start $(call given,RUNS,runs) $(call given,BESIDE,beside) $(BENCH_ARGS)

bench-zones: $(VENV) ## ZONES=2000 in one Route 53 account: a start, comparisons and single edits, in memory; JSON lines
	@$(PY) -m benchmarks.zones $(call given,ZONES,zones) $(BENCH_ARGS)

bench-webhook: $(VENV) ## reviews a second, and memory with up to 100,000 claims; RUNS=3; JSON lines
	@$(PY) -m benchmarks.webhook $(call given,RUNS,runs) $(BENCH_ARGS)
	@$(PY) -m benchmarks.webhook_memory $(BENCH_ARGS)

bench-history: $(VENV) ## a zone's history after 100,000 changes: its size, and the time of the commands; JSON lines
	@$(PY) -m benchmarks.history $(BENCH_ARGS)

bench-plan: $(VENV) ## planning one changed claim at three sizes of zone; JSON lines
	@$(PY) -m benchmarks.plan $(BENCH_ARGS)

bench-sources: $(VENV) ## 5,000 routes to record sets, without a server, then at a real one at three sizes; JSON lines
	@$(PY) -m benchmarks.sources $(BENCH_ARGS)
	@$(PY) -m benchmarks.sources --server $(BENCH_ARGS)

bench-large-objects: $(VENV) ## the largest source objects: pauses, memory, another team's edit; SHAPE=NAME ONLY=server or memory; JSON lines
	@$(PY) -m benchmarks.large_objects $(call given,SHAPE,shape) $(call given,ONLY,only) $(BENCH_ARGS)

bench-large-namespace: $(VENV) ## 20,000 small and 100 large Ingresses in one namespace: peak memory, another team's changes; JSON lines
	@$(PY) -m benchmarks.large_objects.namespace $(BENCH_ARGS)

bench-console: $(VENV) ## CPU and memory of `kubectl dns ui` with N record sets, and its refusal of too many; JSON lines
	@$(PY) -m benchmarks.console --records $(N) $(BENCH_ARGS)

bench-plugin: $(VENV) ## every command of `kubectl dns` beside kubectl, near and 80 ms away; RUNS=1 BESIDE=COMMIT; JSON lines
	@$(PY) -m benchmarks.plugin $(call given,RUNS,runs) $(call given,BESIDE,beside) $(BENCH_ARGS)

bench-namespaces: $(VENV) ## CPU and requests of `records --problems`, `zones` and the console with 100 and 1,000 namespaces; JSON lines
	@$(PY) -m benchmarks.namespaces $(call given,RUNS,runs) $(BENCH_ARGS)

bench-preview: $(VENV) ## CPU of `plan` for a first pipeline and 1,000 Ingresses, beside that of `records --problems`; JSON lines
	@$(PY) -m benchmarks.preview $(call given,RUNS,runs) $(BENCH_ARGS)

bench-rules: $(VENV) ## CPU of `plan` for changed rules in a Zone with 10,000 RecordSets and 1,000 rules; JSON lines
	@$(PY) -m benchmarks.rules $(call given,RUNS,runs) $(BENCH_ARGS)
