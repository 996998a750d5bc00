- rule: "Namesakes: a replaced cluster does not make itself active"
  function: engine.plan.active_passive.succession:_keeps_own_turn
  old: 'if snapshot.is_cluster_replaced:'
  new: 'if False:'
  provider: namesakes
  story: test_a_replaced_cluster_takes_no_zone_that_git_adds_or_creates_again
- rule: "Namesakes: the replacement is remembered outside the Zone"
  function: engine.apply.active_passive_replacement:_list_changes
  old: 'if role.is_replaced:'
  new: 'if False:'
  provider: namesakes
  story: test_a_replaced_cluster_takes_no_zone_that_git_adds_or_creates_again
- rule: "Namesakes: a new Zone asks those of other namespaces"
  function: engine.gather.stores:index_publisher
  old: speaks_for_cluster(unit) and
  new: False and
  provider: namesakes
  story: test_a_cluster_that_returns_asks_its_zones_in_other_namespaces_first
