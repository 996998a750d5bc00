// The fields that the plugin reads. docs/reference/fields describes them.

export interface Reference {
  namespace?: string;
  name: string;
}

export interface Wait {
  cause: string;
  needsPerson: boolean;
}

export interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  observedGeneration?: number;
}

export interface Resource {
  metadata: {
    namespace: string;
    name: string;
    generation?: number;
    deletionTimestamp?: string;
    annotations?: Record<string, string>;
  };
}

/** A Zone or a RecordSet. */
export interface Claim extends Resource {
  status?: {
    observedGeneration?: number;
    conditions?: Condition[];
    warnings?: { reason: string; message?: string }[];
    waitsFor?: Wait;
    nameServers?: string[];
  };
}

export interface Content {
  name: string;
  type: string;
  setIdentifier?: string;
  ttl?: number;
  options?: { alias?: object };
  [body: string]: unknown;
}

export interface Rule {
  name: { pattern: string; except?: string[] };
  types: string[];
}

export type RecordSet = Claim & {
  spec: Content & { zoneRef: Reference };
  status?: { fqdn?: string; shortValues?: string };
};

export type Zone = Claim & {
  spec: {
    domainName: string;
    provider: { name: string };
    zoneClassRef: Reference;
    protection?: { deletionDelay?: string };
    follows?: Reference;
    allowedRecordSets?: { namespaces: { selector: object }; records: Rule[] }[];
  };
  status?: {
    visibility?: string;
    waitingDeletions?: { count: number };
    following?: { state: string; differing?: number; examples?: string[]; message?: string; nameServers?: string[] };
  };
};

export interface ZoneGrant extends Resource {
  spec: {
    domainName: string;
    zoneRef: Reference;
    provider: { name: string };
    visibility?: string;
    records?: Rule[];
    deletions?: { records?: (Content & { dueAt?: string; waitsFor?: Wait })[]; omitted?: number };
  };
}
