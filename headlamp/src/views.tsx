// What the pages show of each kind.

import type { Claim, RecordSet, Reference, Resource, Rule, Zone, ZoneGrant } from "./api";
import type { Column, View } from "./pages";
import { summarise } from "./summary";
import { declaredValues, fields, typeOf } from "./text";
import { monospaced, notes, State, Table } from "./widgets";

const WIDE = "minmax(14rem, 1.5fr)";

const state: Column<Claim> = {
  label: "State",
  text: (claim) => [summarise(claim).state, ...notes(claim).map((one) => one.reason)].join(" "),
  cell: (claim) => <State claim={claim} />,
};

function referenced({ namespace, name }: Reference, from: Resource): string {
  return `${namespace ?? from.metadata.namespace}/${name}`;
}

function allowed(rules: Rule[] = []): string[] {
  return rules.map(({ name, types }) => {
    const exceptions = name.except?.length ? `, except ${name.except.join(", ")}` : "";
    return `${name.pattern}${exceptions} (${types.join(", ")})`;
  });
}

function dnsName(record: RecordSet): string {
  return record.status?.fqdn ?? `${record.spec.name} [${referenced(record.spec.zoneRef, record)}]`;
}

function shortValues({ metadata, spec, status }: RecordSet): string[] {
  const isCurrent = status?.observedGeneration === metadata.generation;
  return isCurrent && status?.shortValues ? [status.shortValues] : declaredValues(spec);
}

function protection({ spec }: Zone): string {
  return spec.protection ? `On (${spec.protection.deletionDelay ?? "default"} delay)` : "Off";
}

function following(zone: Zone): string | undefined {
  const seen = zone.status?.following;
  const progress = seen ? `${seen.state}, ${seen.differing ?? 0} differing. ${seen.message ?? ""}` : "no state yet";
  return zone.spec.follows && `${referenced(zone.spec.follows, zone)}: ${progress}`;
}

function waiting({ spec: { deletions } }: ZoneGrant): number {
  return (deletions?.records?.length ?? 0) + (deletions?.omitted ?? 0);
}

export const recordSets: View<RecordSet> = {
  kind: "RecordSet",
  title: dnsName,
  empty: "No RecordSets in the chosen namespaces.",
  columns: [
    { label: "Type", text: ({ spec }) => typeOf(spec), width: "fit-content(12rem)" },
    state,
    {
      label: "Values",
      text: (record) => [...shortValues(record), ...declaredValues(record.spec)].join(" "),
      cell: (record) => monospaced(shortValues(record)),
      width: WIDE,
    },
    { label: "TTL", text: ({ spec }) => spec.ttl },
  ],
  facts: (record) => ({
    State: <State claim={record} />,
    "DNS name": dnsName(record),
    Type: typeOf(record.spec),
    TTL: record.spec.ttl?.toString(),
    Values: monospaced(declaredValues(record.spec)),
    "Name servers": monospaced(record.status?.nameServers),
    Options: monospaced(fields(record.spec.options ?? {})),
    Zone: referenced(record.spec.zoneRef, record),
  }),
};

export const zones: View<Zone> = {
  kind: "Zone",
  title: ({ spec, status }) => spec.domainName + (status?.visibility === "Private" ? " (private)" : ""),
  empty: "No Zones in the chosen namespaces. ZoneGrants show the Zones of other namespaces in which you may publish.",
  columns: [
    state,
    { label: "Provider", text: ({ spec }) => spec.provider.name },
    { label: "Protection", text: protection },
    { label: "Waiting deletions", text: ({ status }) => status?.waitingDeletions?.count ?? 0 },
  ],
  facts: (zone) => ({
    State: <State claim={zone} />,
    Domain: zones.title(zone),
    Provider: zone.spec.provider.name,
    ZoneClass: referenced(zone.spec.zoneClassRef, zone),
    "Name servers": monospaced(zone.status?.nameServers),
    Follows: following(zone),
    Differences: monospaced(zone.status?.following?.examples),
    "Name servers for the registrar": monospaced(zone.status?.following?.nameServers),
    Protection: protection(zone),
    "Waiting deletions": zone.status?.waitingDeletions?.count.toString(),
  }),
  sections: ({ spec }) => (
    <Table
      title="Rules for other namespaces"
      rows={spec.allowedRecordSets ?? []}
      empty="Only the Zone's own namespace may publish."
      columns={{
        Namespaces: (rule) => monospaced(fields(rule.namespaces.selector)),
        "Allowed names": (rule) => monospaced(allowed(rule.records)),
      }}
    />
  ),
};

export const zoneGrants: View<ZoneGrant> = {
  kind: "ZoneGrant",
  title: ({ spec }) => spec.domainName + (spec.visibility === "Private" ? " (private)" : ""),
  empty: "No ZoneGrants in the chosen namespaces.",
  isGenerated: true,
  columns: [
    { label: "Zone", text: (grant) => referenced(grant.spec.zoneRef, grant) },
    {
      label: "Allowed names",
      text: ({ spec }) => allowed(spec.records).join(" "),
      cell: ({ spec }) => monospaced(allowed(spec.records)) ?? "None",
      width: WIDE,
    },
    { label: "Waiting deletions", text: waiting },
  ],
  facts: (grant) => ({
    Domain: zoneGrants.title(grant),
    Zone: referenced(grant.spec.zoneRef, grant),
    Provider: grant.spec.provider.name,
    "Allowed names": monospaced(allowed(grant.spec.records)) ?? "None",
  }),
  sections: ({ spec: { deletions } }) => (
    <Table
      title={`Waiting deletions${deletions?.omitted ? ` (${deletions.omitted} more are not listed)` : ""}`}
      rows={deletions?.records ?? []}
      empty={deletions ? "None is listed." : "No deletion waits."}
      columns={{
        Name: (record) => record.name,
        Type: typeOf,
        Values: (record) => monospaced(declaredValues(record)),
        "Delay ends": (record) => record.dueAt,
        "Waits for": (record) => record.waitsFor?.cause,
      }}
    />
  ),
};
