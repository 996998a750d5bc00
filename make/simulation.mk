##@ The simulation

.PHONY: simulation simulation-seeds simulation-others simulate enumerations mutations traces

SEEDS := no_story_breaks_a_promise and not route53

# The order in which Python walks through a set decides some races, so a story repeats only with the same hashes.
simulation simulation-seeds simulation-others simulate enumerations mutations: export PYTHONHASHSEED := 0
simulation: $(VENV) ## the simulation with fixed seeds, and the stories that once broke a promise
	$(call say,simulation)
	@$(MIMALLOC) $(PYTEST) --numprocesses=auto --dist=worksteal tests/simulation

simulation-seeds: $(VENV)
	$(call say,simulation: fixed seeds without Route 53)
	@$(PYTEST) tests/simulation -k '$(SEEDS)'

simulation-others: $(VENV)
	$(call say,simulation: all other stories)
	@$(PYTEST) tests/simulation -k 'not ($(SEEDS))'

simulate: $(VENV) ## the simulation with new seeds: MINUTES=30 or STORIES=500; MINUTES=0 SEED=n PROVIDER=kind plays one story again
	$(call say,simulation $(if $(STORIES),of $(STORIES) stories,for $(MINUTES) minutes))
	@$(PY) -u -m tests.simulation.hunt --minutes $(MINUTES) $(if $(SEED),--seed $(SEED)) $(if $(PROVIDER),--provider $(PROVIDER)) \
	  $(call given,STORIES,stories)

enumerations: $(VENV) ## all small worlds, and FAULTS=2 of each subject with one fault at each call; SUBJECT=name chooses one
	$(call say,small worlds)
	@$(PY) -u -m tests.simulation.enumerations.run $(call given,SUBJECT,subject) $(call given,FAULTS,faults)

mutations: $(VENV) ## switch off one safety rule at a time; the simulation must notice each. RULE=word chooses some
	$(call say,safety rules switched off)
	@$(PY) -u -m tests.simulation.mutations $(if $(RULE),"$(RULE)")

traces: $(VENV) ## the same stories must go exactly alike at BASE=commit and in the working tree; STORIES=100 SEED=n
	$(call say,traces of $(BASE))
	@$(PY) -u -m tests.simulation.traces.compare $(call given,BASE,base) $(call given,STORIES,stories) $(call given,SEED,seed) \
	  $(call given,KEPT,kept) $(call given,ONLY,only) $(call given,PROCESSES,processes) $(call given,RECORD,record)
