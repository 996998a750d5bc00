- rule: A tunnel is always proxied
  function: source_rules.records.cloudflare_proxy:choose_proxy
  old: if leads_to_tunnel(endpoints)
  new: if False
  provider: proxy
  story: test_the_default_proxies_only_web_names_and_takes_no_proxy_off
- rule: The default of the proxy leaves out names with an underscore
  function: source_rules.records.cloudflare_proxy:_follow_default
  old: ' and not has_underscore_label(name)'
  new: ''
  provider: proxy
  story: test_the_default_proxies_only_web_names_and_takes_no_proxy_off
- rule: The default of the proxy takes it off no record
  function: source_rules.records.cloudflare_proxy:_follow_default
  old: '_has_proxy(live) or '
  new: ''
  provider: proxy
  story: test_the_default_proxies_only_web_names_and_takes_no_proxy_off
