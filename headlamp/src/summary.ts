// Reads the generated table as `summarise` in libdnsapi/api/status/states.py does. A test compares the two.

import type { Claim, Condition, Wait } from "./api";
import table from "./states.json";

export interface Summary {
  state: string;
  reason: string;
  message: string;
}

export function summarise(claim: Claim): Summary {
  const summary = ofConditions(claim);
  return claim.metadata.deletionTimestamp && summary.state !== "Held" ? { ...summary, state: "Leaving" } : summary;
}

/** True if a RecordSet needs no record: another one gives its values, or it only looks at the provider. */
export function needsNoRecord({ metadata, status }: Claim): boolean {
  const annotations = metadata.annotations ?? {};
  const onlyLooks = annotations[table.probe.annotation] === table.probe.value || table.markerQuery in annotations;
  return onlyLooks || (status?.warnings ?? []).some((one) => table.sharingWarnings.includes(one.reason));
}

/** The first condition that is not True decides. */
function ofConditions({ metadata, status }: Claim): Summary {
  for (const row of table.conditions) {
    const condition = status?.conditions?.find((one) => one.type === row.type);
    if (!condition || (condition.observedGeneration ?? 0) < (metadata.generation ?? 0)) {
      return { state: "Pending", reason: "", message: "" };
    }
    if (condition.status === "True") continue;
    const { reason = "", message = "" } = condition;
    const state = new Map(Object.entries(row.byReason)).get(reason) ?? row.whenFalse;
    const wait = row.type === "Programmed" ? status?.waitsFor ?? releasedWait(condition) : undefined;
    const isPending = condition.status !== "False" || (state === "Held" && wait?.needsPerson === false);
    return { state: isPending ? "Pending" : state, reason, message };
  }
  return { state: "Live", reason: "", message: "" };
}

/** Older format: releases up to 0.3.0 wrote no `waitsFor`. */
function releasedWait({ reason, message }: Condition): Wait | undefined {
  return table.releasedWaits.find((one) => one.reason === reason && message?.startsWith(one.beginning));
}
