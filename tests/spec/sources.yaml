sections:
- title: 'Gateway routes: names'
  source: Gateway sources specification, Filtering and Domain names
  rows:
    GW-DN-001: 'Five kinds of routes are sources: GRPCRoute, HTTPRoute, TCPRoute, TLSRoute and UDPRoute'
    GW-DN-002: A label filter says which routes are considered at all
    GW-DN-003: A label filter that cannot be read stops the process at its start
    GW-DN-004: spec.hostnames name a GRPCRoute, an HTTPRoute and a TLSRoute, and no TCPRoute or UDPRoute
    GW-DN-005: Host names of the hostname annotation are added to those of spec
    GW-DN-006: The hostname annotation can be switched off for all objects
    GW-DN-007: The FQDN template names a route that neither spec nor annotation names
    GW-DN-008: With the option to combine, the template's names are added to the others
    GW-DN-009: One template may give several names, with commas between them
    GW-DN-010: Listener host names are used only where nothing else names the route
    GW-DN-011: A listener with a host name narrows the route's names to what both cover
    GW-DN-012: A listener without a host name narrows nothing
    GW-DN-013: An intersection is the same from either side
    GW-DN-014: An intersection covers what both sides cover, and nothing else
    GW-DN-015: A name met with itself stays as it is, and the order of several intersections does not count
    GW-DN-016: Wildcards cover whole labels, and never the name that they stand below
    GW-DN-017: Names are compared without regard to case, final dot or Unicode form
    GW-DN-018: A name that is no DNS name is told and left out; the other names of the route are published
- title: 'Gateway routes: parents and listeners'
  source: Gateway sources specification, Matching Gateways and Matching listeners
  rows:
    GW-PL-001: Parents of another group than gateway.networking.k8s.io are ignored
    GW-PL-002: Parents of another kind than Gateway or ListenerSet are ignored
    GW-PL-003: A Gateway namespace given as option leaves the parents of all others out
    GW-PL-004: A label filter for Gateways leaves parents out whose Gateway does not match
    GW-PL-005: A Gateway name given as option leaves all others out
    GW-PL-006: A parent whose Gateway has not accepted the route is ignored
    GW-PL-007: Nothing new is published for a Gateway that does not exist; what is published is held for the grace time
    GW-PL-008: A parent without namespace is in the route's own
    GW-PL-009: A parent counts only while it stands in spec.parentRefs, with all of its fields compared
    GW-PL-010: 'A judgement older than the route holds what is published: nothing new, nothing withdrawn'
    GW-PL-011: An old judgement about a parent that left spec holds nothing
    GW-PL-012: A route that no Gateway has judged yet, or accepts any more, keeps its records for the grace time
    GW-PL-013: sectionName picks one listener; without it all are looked at
    GW-PL-014: port leaves out listeners of other ports
    GW-PL-015: HTTP and HTTPS listeners serve GRPCRoute and HTTPRoute; TCP, TLS and UDP listeners serve the route of their
      name
    GW-PL-016: A listener without allowedRoutes admits the routes of its Gateway's namespace
    GW-PL-017: allowedRoutes.namespaces says Same, All, Selector or None
    GW-PL-018: allowedRoutes.kinds leaves out routes of other groups and kinds; an empty list names none
    GW-PL-019: 'The served version that clients prefer is used: v1 where there is one, an older one where not'
    GW-PL-020: A kind that is not installed is not watched, withdraws nothing and stops nothing else
    GW-PL-021: A kind that is installed later is watched from then on
    GW-PL-022: A definition on its way out counts as gone, and takes no records with it
    GW-PL-023: The listeners of a ListenerSet count as those of its Gateway, whose targets and filters hold
    GW-PL-030: A target annotation of a ListenerSet wins over those of its Gateway, for the routes that are attached to it
    GW-PL-024: A ListenerSet counts only where the allowedListeners of its Gateway admit its namespace; by default none
    GW-PL-025: A ListenerSet or Gateway that does not exist, or cannot be seen, holds what is published
    GW-PL-026: A route follows its ListenerSet, the Gateway behind it and the labels of its namespace, and a kind installed
      later
    GW-PL-027:
      says: A route at a ListenerSet is published against a real API server with the chart's rights
      tier: apiserver
    GW-PL-033: Beside a Gateway that has not judged the route as it is, what others give is published and nothing is
      withdrawn; that it lasts is told
    GW-PL-034: What a listener, allowedRoutes, allowedListeners or a namespace's labels admit no more stays for the grace
      time, and its route is told why and until when; what the route's owner changes is followed at once
    GW-PL-035: A name that no listener covers is told where the route asks for DNS
    GW-PL-028: An old judgement holds nothing where another controller has judged anew, and only for the grace time where
      its Gateway is gone
    GW-PL-029: One of several Gateways that goes, has no targets or accepts the route no more keeps what it gave for the
      grace time, and does not hold up what the others give
    GW-PL-031: 'Each cause has a grace time of its own: what has been missing for long does not shorten that of another'
    GW-PL-032: A listener that a route names and that its Gateway has no more keeps the records for the grace time
- title: 'Gateway routes: targets'
  source: Gateway sources specification, Targets and Dualstack Routes
  rows:
    GW-TG-001: A target annotation of the Gateway wins over its status.addresses
    GW-TG-002: A target or target-from of the route wins for that route alone; other routes keep the Gateway's
    GW-TG-003: Without annotations the targets are the values of status.addresses
    GW-TG-004: IPv4 targets make A, IPv6 targets AAAA and host names CNAME
    GW-TG-005: The targets of all Gateways that serve a name are united, each once
    GW-TG-006: A Gateway adds its targets only to the names that its listeners serve
    GW-TG-007: An address that is neither an IP nor a host name is left out
    GW-TG-008: A Gateway whose addresses vanish keeps the last targets for the grace time, then the records go
    GW-TG-009:
      says: A Gateway that loses its address for a moment loses nothing at Route 53
      tier: e2e
    GW-TG-010:
      says: A route follows its Gateway from addresses to a host name in one batch, and goes when it is deleted
      tier: e2e
    GW-TG-011:
      says: A route is published, changed and withdrawn against a real API server with the chart's rights
      tier: apiserver
    GW-TG-012: 'dualstack: true adds an AAAA alias beside the A alias of the same load balancer'
    GW-TG-013: Without it only the A alias is made, and taking it away withdraws the AAAA
    GW-TG-014: The example with two listeners and three routes publishes what its comments say
- title: 'target-from: goals and grammar'
  source: target-from specification, Goals, Non-Goals and API
  rows:
    TF-GR-001: One annotation names one object by resource, group, namespace and name, and a template over it
    TF-GR-002: Any kind that the cluster serves can be named; no kind is known beforehand
    TF-GR-003: 'It gives the targets of a source and nothing else: names, TTL and options stay those of the object that has
      it'
    TF-GR-004: Every source that reads target reads target-from
    TF-GR-005: The group is all after the first dot of the first segment; without a dot it is the core group
    TF-GR-006: The namespace may be left out and is then that of the object with the annotation
    TF-GR-007: A reference may go to another namespace
    TF-GR-008: 'The template is all after the first #, taken as it stands, with further # and ; in it'
    TF-GR-009: The reference itself is no template
    TF-GR-010: The version is not written but found by discovery
    TF-GR-011:
      says: A version may be written to override discovery
      decision: the specification names it as a possible later override only; a reference with four segments is refused
    TF-GR-012: The functions contains, trimPrefix, trimSuffix, trim, toLower, replace, isIPv4, isIPv6 and fromJson are known
    TF-GR-013: hasKey is unknown
    TF-GR-014: Templates give what text/template of Go gives
    TF-GR-015: What text/template refuses to parse is refused with its place
    TF-GR-016: The output is split at commas, trimmed, and each value taken once
    TF-GR-017: One template may give addresses and host names together
    TF-GR-018:
      says: Mixed addresses and host names make both address records and a CNAME
      decision: a CNAME beside other types of one name is no legal zone; addresses win and the host name is told
    TF-GR-019: Addresses win over a host name of the same name
- title: 'target-from: behaviour'
  source: target-from specification, Behavior and Edge cases
  rows:
    TF-BE-001: A literal target wins, and the reference is not looked at
    TF-BE-002: target-from wins over what the source finds itself
    TF-BE-003: The ingress annotation of Istio sources is a reference to an Ingress, behind target-from
    TF-BE-004: Without the annotations the source decides, and nothing changes
    TF-BE-005: No option switches it on; it does nothing where no object has it
    TF-BE-006: Resolved values are typed as other targets are
    TF-BE-007: Resolved values pass through the target filters
    TF-BE-008: One informer serves a kind and namespace; it starts with the first reference and stops after the last
    TF-BE-009: A change of the object that is named leads to new records without polling
    TF-BE-010:
      says: A change of the object that is named is followed on a real API server
      tier: apiserver
    TF-BE-011: With the right to get alone the object is read, and read again after a while
    TF-BE-012: An unresolved reference never falls through to what the source finds itself
    TF-BE-013: An unresolved reference is a Warning on the object that has it
    TF-BE-014:
      says: An unresolved reference removes the record at once under sync
      decision: what cannot be seen is held for as long as it cannot; what is gone or empty is held for the grace time and
        then follows the policy
    TF-BE-015: What is gone or empty is held for the grace time, then the records go
    TF-BE-016: upsert-only and create-only keep the record of an unresolved reference
    TF-BE-017: An absent key is unresolved, and never an empty target
    TF-BE-018: An empty or blank output is unresolved
    TF-BE-019: A null, a list, a map or a number is unresolved, and never published as text
    TF-BE-020: A value that is neither an IP nor a full host name is unresolved
    TF-BE-021: A template that cannot be parsed or evaluated is unresolved
    TF-BE-022: A kind that is not installed is unresolved, and resolves once it is
    TF-BE-023: A namespace on a cluster-scoped kind is unresolved
    TF-BE-024: 'A value without # is unresolved'
    TF-BE-025: Missing rights are unresolved, and hold what is published for as long as they are missing
    TF-BE-026: One object with an unresolved reference stops no other
    TF-BE-027: Templates are bounded in steps, in intermediate values and in output
    TF-BE-028: Any text as template ends in a bounded output or an error
- title: 'target-from: security'
  source: target-from specification, Security Considerations and Alternatives
  rows:
    TF-SE-001:
      says: Objects are read with the controller's own account, and what it may not read is told
      tier: apiserver
    TF-SE-002: Secrets are never read through a reference, whatever the rights
    TF-SE-003: No note tells a value of the object that is named
    TF-SE-004:
      says: There is a list of resources that may be referenced
      decision: 'the specification defers it: rights are the boundary'
    TF-SE-005:
      says: The option that restricts sources to a namespace does not bind references
      decision: 'there is no such option: rights and the pipelines'' namespaces restrict what is published'
    TF-SE-006:
      says: A whole pass fails on an unresolved reference
      decision: 'the specification rejects it, and so do we: one object holds, all others go on'
    TF-SE-007:
      says: An unresolved reference is counted as an invalid endpoint
      decision: it is counted as a finding of its own reason, beside all others that keep objects from being published
    TF-SE-008: What the account reads for itself, and not as a source, is never read through a reference
    TF-SE-009: A reference into a namespace that is not there costs no watch
- title: 'Pipelines: goals and kinds'
  source: providers and zones specification, Goals, User Stories and API
  rows:
    ROUTE-GO-001: One deployment publishes for several accounts and zones, told by objects
    ROUTE-GO-002: A pipeline that is added publishes without a restart
    ROUTE-GO-003: A pipeline that is changed counts from then on without a restart
    ROUTE-GO-004: A DNSProvider serves the objects of its own namespace alone
    ROUTE-GO-005: A ClusterDNSProvider serves objects of all namespaces that its Zones admit
    ROUTE-GO-006: One name can be published by several pipelines, each with an owner id of its own
    ROUTE-GO-007: 'Three accounts with a role each: the zone of a name decides about the account'
    ROUTE-GO-008: 'Split horizon: two pipelines over one domain publish what names both'
    ROUTE-GO-009: 'Tenant self-service: a team publishes below its own zone through a pipeline of its own'
    ROUTE-GO-010: 'Rotation: a new Secret of one pipeline touches no other and nothing of the sources'
    ROUTE-GO-011: Both kinds have one spec and differ in scope
    ROUTE-GO-012: Each example fits the models
    ROUTE-GO-013:
      says: The CRDs take each valid form, in selected and in managed mode
      tier: apiserver
    ROUTE-GO-014:
      says: The CRDs refuse what is invalid, with field and rule
      tier: apiserver
    ROUTE-GO-015:
      says: spec.type names a provider of the factory
      decision: 'it is aws or dns-api: a type says which Zones a pipeline may use, and providers are controllers of their
        own'
    ROUTE-GO-016: An unknown type, policy or adoption is refused with the known ones
    ROUTE-GO-017: 'domainFilter has include and exclude: suffixes of whole labels'
    ROUTE-GO-018: config holds flag-like settings; an unknown key is refused at admission with the known ones
    ROUTE-GO-019:
      says: config is passed through unchecked and fails when the pipeline starts
      decision: the few settings that we have are checked at admission, and again by the controller
    ROUTE-GO-020:
      says: registry.type is txt by default, and txtPrefix shapes the markers
      decision: the ledger owns and no TXT markers are written; txt and txtPrefix are refused with the way to take records
        over
    ROUTE-GO-021: A registry of TXT records is refused with a pointer to adoption and migration
    ROUTE-GO-022: defaults.ttl is the TTL of what asks for none
    ROUTE-GO-023: Settings that have no effect are told at admission
    ROUTE-GO-024: The CRDs are the only configuration of providers, and their flags are gone
    ROUTE-GO-026: Pipelines select Gateways, classes of Ingresses and networks, so that one route has another address in each
      of several Zones
    ROUTE-GO-025:
      says: 'An ExternalDNS deployment becomes one object: its hosted zone is found and adopted without a change call'
      tier: e2e
- title: 'Pipelines: lifecycle'
  source: providers and zones specification, Pipeline Lifecycle
  rows:
    ROUTE-LC-001: A pipeline that is deleted withdraws nothing; its RecordSets stay and are marked
    ROUTE-LC-002: An event says how the records of a deleted pipeline are removed
    ROUTE-LC-003: sync withdraws, upsert-only keeps, create-only neither changes nor withdraws
    ROUTE-LC-004:
      says: Each pipeline runs a loop of its own on an interval
      decision: 'one work queue over host names serves all pipelines, driven by changes: a settled world costs nothing'
    ROUTE-LC-005: A settled world costs no write
    ROUTE-LC-006: A restart withdraws nothing and writes nothing
    ROUTE-LC-007: What happened before leaves no trace in what is published
    ROUTE-LC-008: A failed list withdraws nothing
    ROUTE-LC-009: A lost watch withdraws nothing and catches up
    ROUTE-LC-010: An object that was deleted while nobody watched is withdrawn at the next start
    ROUTE-LC-011: A new type of a name is created before the old one goes
    ROUTE-LC-012:
      says: One run (--once) and dry runs apply per pipeline
      decision: the controller runs on and has neither a single run nor a dry run; adoption of matching records changes nothing
        at the provider
    ROUTE-LC-014: A right to read that is missing, or taken away while the sources run, withdraws nothing of any kind
    ROUTE-LC-013: What a RecordSet is replaced by stands before it goes; in another Zone it is live there
- title: Routing
  source: providers and zones specification, Routing Endpoints to a Provider and Provenance
  rows:
    ROUTE-RT-001: Routing is one pass over all pipelines with one frozen table
    ROUTE-RT-002: 'An explicit reference wins: only the named pipelines consider the name'
    ROUTE-RT-003: provider names DNSProviders in the object's own namespace
    ROUTE-RT-004: cluster-provider names ClusterDNSProviders, with commas between them, and each publishes
    ROUTE-RT-005: A pipeline named twice publishes once
    ROUTE-RT-006: A reference to a pipeline that does not exist is told; the others that are named publish
    ROUTE-RT-007: A named pipeline still covers only its own domains
    ROUTE-RT-008: Without a reference the domain filters decide, and exactly one match publishes
    ROUTE-RT-009: Filters compare whole labels, and an excluded suffix does not match
    ROUTE-RT-010: Pipelines of other namespaces change nothing about a name
    ROUTE-RT-011: Inside a pipeline the Zone is the one of the longest suffix
    ROUTE-RT-012: 'Two Zones of one domain in a pipeline are ambiguous: held and told'
    ROUTE-RT-013: Routing comes before names are merged, by each object's own annotations
    ROUTE-RT-014: Objects of one namespace and name are merged inside a pipeline, and parted again
    ROUTE-RT-018: While one object of a shared RecordSet is held, nothing goes from it, and what the others ask for is added
    ROUTE-RT-015: Objects of two namespaces stay two claims, and the ledger decides between them
    ROUTE-RT-016:
      says: Conflicting references of a merged name skip the contested pipelines
      decision: 'objects are routed one by one, so that references cannot conflict: each pipeline merges the objects that
        name it'
    ROUTE-RT-017:
      says: Sources without an object are routed by domain
      decision: all sources are objects of the cluster; DNSEndpoint takes the place of the others
- title: Credentials and ownership
  source: providers and zones specification, Credentials and Ownership Isolation
  rows:
    ROUTE-CO-001: credentialsRef names a Secret that is the pipeline's alone, in its own namespace
    ROUTE-CO-002: Without credentialsRef a ClusterDNSProvider acts with the runtime's own identity and the role of its config
    ROUTE-CO-003: A tenant's pipeline never acts with the controller's own role
    ROUTE-CO-004:
      says: Each pipeline keeps its credentials in the memory of its own provider
      decision: credentials belong to a Route53Identity, which the pipeline makes or whose Zones it selects; the sources read
        no Secret
    ROUTE-CO-005: The sources never read the Secret of a pipeline
    ROUTE-CO-006: A managed pipeline knows its account, by setting or by role, and both agree
    ROUTE-CO-007: The owner id is the pipeline's name by default, and unique
    ROUTE-CO-008: An owner id that is taken is refused at admission, without telling a stranger's name
    ROUTE-CO-009: Past admission the younger of two pipelines with one owner id does not act
    ROUTE-CO-010: A namespace's owner ids begin with its name
    ROUTE-CO-011: A RecordSet that a person wrote is never touched
    ROUTE-CO-017: A copy of a RecordSet of ours under another name is its writer's and is left alone
    ROUTE-CO-012: The name of a RecordSet follows from owner, zone, name and type alone, unless a blocked deletion has it
    ROUTE-CO-013: A namespaced pipeline uses only Zones of its namespace, or Zones that admit it
    ROUTE-CO-014: Labels that anybody may write make no Zone a managed one, and no RecordSet one that is told on others' objects
    ROUTE-CO-015: An object that cannot be read or evaluated holds its own records and waits for nobody's withdrawals
    ROUTE-CO-016: A RecordSet of ours that somebody edits is put right, whichever field or annotation it is
- title: Managed pipelines
  source: providers and zones specification, Summary and Migration, as decided for managed mode
  rows:
    ROUTE-MG-001: One object becomes an identity and a class that adopts and retains
    ROUTE-MG-002: Hosted zones that are found below the domain filter become Zones; others do not
    ROUTE-MG-003: Managed Zones admit the namespaces and records that the pipeline says
    ROUTE-MG-004: Neither a zone that is found no more nor a pipeline that goes deletes anything
    ROUTE-MG-005: An object of a managed name that others made is left alone
    ROUTE-MG-006: A controller that may not make objects says so in the pipeline's status
    ROUTE-MG-007: A changed pipeline leaves nothing of its old settings in what is managed for it
    ROUTE-MG-008: A right that is taken back is taken back in every managed Zone
    ROUTE-MG-009: A hosted zone that was made anew makes no name ambiguous
    ROUTE-MG-010: Without a region the identity of a managed pipeline has one of its role's partition
- title: Conflicts, status and edge cases
  source: providers and zones specification, Conflict Resolution, Status and Observability, Edge Cases
  rows:
    ROUTE-ST-001: Overlapping filters of one scope draw a warning at admission, unless what the pipelines select keeps them
      apart
    ROUTE-ST-002: The warning tells a namespace nothing of other namespaces' pipelines
    ROUTE-ST-003: The warning comes once, when the filter changes
    ROUTE-ST-004: Several domain matches publish nothing new, and withdraw nothing
    ROUTE-ST-005: A Warning on the source object names the contenders
    ROUTE-ST-006: A metric names the contenders
    ROUTE-ST-007: An explicit reference resolves the overlap
    ROUTE-ST-008: Ready says ProviderInitialized, AuthFailed, ZoneNotFound or InvalidSpec
    ROUTE-ST-009: status has observedGeneration and lastSyncTime
    ROUTE-ST-010: status counts the records and lists the Zones
    ROUTE-ST-011:
      says: The status is written with the chart's rights on a real API server
      tier: apiserver
    ROUTE-ST-012: Metrics carry provider_resource
    ROUTE-ST-013: Events on source objects name the pipeline that published or skipped them
    ROUTE-ST-014: 'What became of a record is told once: live and work in progress as Normal, refusals and failures as Warnings'
    ROUTE-ST-015: A name that no pipeline covers is a metric, and an event where the object asks for DNS
    ROUTE-ST-016: A missing or broken Zone is its own pipeline's trouble; the others run on
    ROUTE-ST-017: A record set that the API refuses is told on its source and replaces nothing
    ROUTE-ST-018: One record through several pipelines needs distinct owner ids
    ROUTE-ST-019: Source objects are never written, and get no finalizer
    ROUTE-ST-020: A name that lies in a pipeline's Zone and is not published is told on its route or Ingress once, with the
      reason, and counted
    ROUTE-ST-021: A pipeline that selects no Gateway, no class of an Ingress or no address says so in its status
- title: Other sources
  source: decisions on sources and routing, Endpoints
  rows:
    SRC-EP-001: 'Services are published by their type: LoadBalancer, headless, NodePort, ExternalName'
    SRC-EP-002: Ready pods of a headless Service with host names have names of their own
    SRC-EP-003: Nodes without external addresses give their internal ones
    SRC-EP-004: internal-hostname is published with the cluster's addresses
    SRC-EP-005: A Service that nothing names is left alone
    SRC-EP-006: A load balancer without address holds for the grace time
    SRC-EP-057: A protected Zone keeps a record, with a warning, while only the address of its load balancer is missing
    SRC-EP-058: aws-hosted-zone-id only narrows the Zones of a name, and deletes nothing
    SRC-EP-059: A pipeline's default targets stand in for those that a DNSEndpoint lacks, or with forceTargets for all
    SRC-EP-007: Ingresses are published under the hosts of rules, tls and annotation
    SRC-EP-008: DNSEndpoints are read for the types that we have; others are told
    SRC-EP-009: Istio Gateways and VirtualServices are read only where they are asked for
    SRC-EP-010: An Istio Gateway has the addresses of the Services that it selects
    SRC-EP-011: A VirtualService is published under the hosts that its Gateways serve
    SRC-EP-012: Annotations are read under both prefixes; the first wins, and a disagreement is told
    SRC-EP-013: ttl is whole seconds or a duration; a wrong one is told and the pipeline's is taken
    SRC-EP-014: An object that names another controller is left alone
    SRC-EP-015: a set-identifier that cannot be published is refused and told; what is published stays as it is
    SRC-EP-016: Annotation filters leave objects out
    SRC-EP-017: Networks say which addresses are published
    SRC-EP-018: Unknown sources and options that cannot be read stop the process at its start
    SRC-EP-019: AWS load balancers, CloudFront and Global Accelerator become aliases by their known hosted zones
    SRC-EP-020: alias-hosted-zone-id gives the hosted zone of an alias
    SRC-EP-021: alias and aws-prefer-cname say whether an alias is made
    SRC-EP-022: aws-evaluate-target-health is the object's, then the pipeline's
    SRC-EP-023: At an apex a host name must be an alias; otherwise it is told and no CNAME is made
    SRC-EP-024:
      says: An alias at an apex reaches Route 53 as A and AAAA
      tier: e2e
    SRC-EP-025:
      says: An Ingress behind an AWS load balancer is published as alias on a real API server
      tier: apiserver
    SRC-EP-026: Of several host names the oldest object's is published, whoever was seen last
    SRC-EP-027: Addresses of several objects are united, with the smallest TTL
    SRC-EP-028: A name that the API would refuse is told on its source
    SRC-EP-029: One bad object is told on itself and stops no other
    SRC-EP-030: A RecordSet on its way out is waited for, unless it waits for a successor itself
    SRC-EP-031: A changed value is a patch of nothing else
    SRC-EP-032: An A or AAAA entry of a DNSEndpoint that is an alias becomes an alias of that type alone
    SRC-EP-033: access says which addresses of nodes a NodePort Service is published with
    SRC-EP-034: A load balancer whose own annotation says dualstack is known to be
    SRC-EP-035: An annotation under our prefixes that has no effect is told
    SRC-EP-037: FQDN templates read fields by their names in Go, as ExternalDNS has it
    SRC-EP-038: A blank annotation counts as not written, and white space around a value does not count
    SRC-EP-039: An address is the same in each of its spellings; an IPv4-mapped IPv6 address is the IPv4 address
    SRC-EP-040: Escapes in quoted texts of DNSEndpoints are read as Route 53 reads them
    SRC-EP-041: A name is never published with itself as its target, which is told
    SRC-EP-042: What cannot be published is told, and withdraws nothing of what its object has published instead of it
    SRC-EP-046: A mistyped host name is told, and what its object has under other names stays until it is put right
    SRC-EP-047: An option whose value means nothing is told and has no effect
    SRC-EP-045: A node that is taken out of service gives no address of a NodePort Service, unless there is no other
    SRC-EP-048: A node that is not ready gives no address of a NodePort Service, unless there is no other
    SRC-EP-049: A name that an object asks for and that has no target is told
    SRC-EP-044: A bulk costs one look at each object, few at each name, and a pipeline status every other second
    SRC-EP-050: endpoints-type publishes a headless Service at the addresses of its pods' nodes
    SRC-EP-051: A name that only the cluster's own resolver knows is no address of a Gateway, Ingress or load balancer
    SRC-EP-052: externalIPs win for Services of type LoadBalancer and ExternalName, and count for no other
    SRC-EP-053: What only a filter or another setting hides after a restart stays for the grace time, with a warning that
      counts it
    SRC-EP-054: A target that an annotation gives wins over the addresses of other objects, and a newcomer ends no live
      record of another type
    SRC-EP-055: What cert-manager makes to solve an HTTP-01 challenge is left out, unless the label filter names its label
    SRC-EP-056: An alias that is taken over without its AAAA sibling is told
    SRC-EP-043: gateway-hostname-source says where the names of a route come from
    SRC-EP-036: A target whose last label is a number is a mistyped address, and no host name
