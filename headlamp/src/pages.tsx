// The list and the details of any kind.

import { K8s } from "@kinvolk/headlamp-plugin/lib";
import {
  DateLabel,
  EditButton,
  Link,
  Loader,
  MainInfoSection,
  ResourceListView,
  SectionBox,
  SectionFilterHeader,
} from "@kinvolk/headlamp-plugin/lib/CommonComponents";
import type { KubeObject, KubeObjectClass } from "@kinvolk/headlamp-plugin/lib/k8s/KubeObject";
import { type ReactNode, useMemo } from "react";
import { useSelector } from "react-redux";
import { useParams } from "react-router-dom";
import { Notes, ReadError, shown, Table } from "./widgets";

export interface Column<T> {
  label: string;
  /** For sorting and searching. It is also shown, unless there is a `cell`. */
  text: (object: T) => string | number | undefined;
  cell?: (object: T) => ReactNode;
  width?: string;
}

export interface View<T> {
  kind: string;
  title: (object: T) => string;
  columns: Column<T>[];
  facts: (object: T) => Record<string, ReactNode>;
  sections?: (object: T) => ReactNode;
  empty: string;
  /** True if only a controller writes the kind, so that it has no editor and no Events. */
  isGenerated?: boolean;
}

interface Props<T> {
  view: View<T>;
  resource: KubeObjectClass;
}

/** The chart's roles may list Events, but not watch them. */
const EVENTS_REFRESH_MS = 10_000;

export function List<T>({ view, resource }: Props<T>) {
  const chosen = useSelector((state: { filter: { namespaces: Set<string> } }) => state.filter.namespaces);
  const { items, errors, isLoading } = resource.useList({ namespace: useMemo(() => [...chosen], [chosen]) });
  const columns = useMemo(() => columnsOf(view), [view]);
  const hasItems = Boolean(items?.length);
  return (
    <>
      <SectionBox title={<SectionFilterHeader title={`${view.kind}s`} />}>
        {errors?.map((error, index) => (
          <ReadError key={index} what={`${view.kind}s in ${error.namespace || "all namespaces"}`} error={error}>
            Choose your namespace above. If it is not offered, add it to "Allowed namespaces" in the cluster's settings.
          </ReadError>
        ))}
        {!hasItems && !isLoading && !errors && <p>{view.empty}</p>}
      </SectionBox>
      {(hasItems || isLoading) && (
        <ResourceListView
          title={null}
          id={`dnsapi-${resource.apiName}`}
          data={hasItems ? items : null}
          columns={columns}
          defaultSortingColumn={{ id: "Name", desc: false }}
          enableRowActions={false}
          enableRowSelection={false}
        />
      )}
    </>
  );
}

function columnsOf<T>(view: View<T>) {
  const name = {
    id: "Name",
    label: "Name",
    gridTemplate: "minmax(12rem, 1fr)",
    getValue: (item: KubeObject) => view.title(item.jsonData),
    render: (item: KubeObject) => <Link kubeObject={item}>{shown(view.title(item.jsonData))}</Link>,
  };
  const others = view.columns.map(({ label, text, cell = text, width = "max-content" }) => ({
    id: label,
    label,
    gridTemplate: width,
    getValue: (item: KubeObject) => text(item.jsonData),
    render: (item: KubeObject) => shown(cell(item.jsonData)),
  }));
  return [name, ...others, ...(["namespace", "cluster", "age"] as const)];
}

export function Details<T>({ view, resource }: Props<T>) {
  const { namespace, name } = useParams<{ namespace: string; name: string }>();
  const cluster = K8s.useCluster() ?? undefined;
  // `useGet` would keep a deleted object, and take the Status of a failed watch for the object.
  const { items, error, isLoading } = resource.useList({ cluster, namespace, fieldSelector: `metadata.name=${name}` });
  // Headlamp may list other namespaces if this one is not among the user's "Allowed namespaces".
  const item = items?.find((one) => one.getNamespace() === namespace);
  const what = `${view.kind} ${namespace}/${name}`;
  if (isLoading) return <Loader title={`Loading ${what}`} />;
  if (error || !item) return <ReadError what={what} error={error ?? { message: "It was not found." }} />;
  const facts = Object.entries(view.facts(item.jsonData)).filter(([, value]) => value !== undefined);
  return (
    <>
      <MainInfoSection
        resource={item}
        noDefaultActions
        actions={view.isGenerated ? [] : [<EditButton item={item} />]}
        headerSection={<Notes claim={item.jsonData} />}
        extraInfo={facts.map(([label, value]) => ({ name: label, value: shown(value) }))}
      />
      {view.sections?.(item.jsonData)}
      {!view.isGenerated && <Events item={item} />}
    </>
  );
}

/** Headlamp's own section shows an empty list to a user who may not read Events. */
function Events({ item }: { item: KubeObject }) {
  const { items, error, isLoading } = K8s.event.default.useList({
    cluster: item.cluster,
    namespace: item.getNamespace(),
    fieldSelector: `involvedObject.kind=${item.kind},involvedObject.name=${item.getName()}`,
    refetchInterval: EVENTS_REFRESH_MS,
  });
  if (error) {
    return (
      <SectionBox title="Events">
        <ReadError what={`Events in ${item.getNamespace()}`} error={error} />
      </SectionBox>
    );
  }
  const newestFirst = [...(items ?? [])].sort((a, b) => Date.parse(b.lastOccurrence) - Date.parse(a.lastOccurrence));
  return (
    <Table
      title="Events"
      rows={isLoading ? null : newestFirst}
      empty="No recent Events."
      columns={{
        Type: (event) => event.type,
        Reason: (event) => event.reason,
        Message: (event) => event.message,
        Age: (event) => <DateLabel date={event.lastOccurrence} format="mini" />,
      }}
    />
  );
}
