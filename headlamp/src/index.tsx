// Adds "DNS" to Headlamp's sidebar. The kinds are declared here, because a tenant may not read CRDs.

import { K8s, registerRoute, registerSidebarEntry } from "@kinvolk/headlamp-plugin/lib";
import { Details, List, type View } from "./pages";
import { recordSets, zoneGrants, zones } from "./views";

// Headlamp would ask a public host for a named icon.
const GLOBE = {
  width: 24,
  height: 24,
  body: `<g fill="none" stroke="currentColor" stroke-width="2">
    <circle cx="12" cy="12" r="9"/><ellipse cx="12" cy="12" rx="4" ry="9"/><path d="M3 12h18"/></g>`,
};

function register<T>(view: View<T>) {
  const plural = `${view.kind.toLowerCase()}s`;
  const name = `dnsapi-${plural}`;
  const listPath = `/dnsapi/${plural}`;
  const detailsPath = `${listPath}/:namespace/:name`;

  class Resource extends K8s.cluster.KubeObject {
    static kind = view.kind;
    static apiName = plural;
    static apiVersion = "dns.appthrust.io/v1alpha1";
    static isNamespaced = true;
    static get listRoute() {
      return `DNS ${view.kind}s`;
    }
    static get detailsRoute() {
      return `DNS ${view.kind}`;
    }
  }

  const route = { sidebar: name, exact: true };
  const props = { view, resource: Resource };
  registerSidebarEntry({ parent: "dnsapi", name, label: `${view.kind}s`, url: listPath });
  registerRoute({ ...route, name: Resource.listRoute, path: listPath, component: () => <List {...props} /> });
  registerRoute({ ...route, name: Resource.detailsRoute, path: detailsPath, component: () => <Details {...props} /> });
}

registerSidebarEntry({ parent: null, name: "dnsapi", label: "DNS", url: "/dnsapi/recordsets", icon: GLOBE });
register(recordSets);
register(zones);
register(zoneGrants);
