// The parts that pages are made of. Every text from the cluster goes through `printable`.

import { SectionBox, SimpleTable, StatusLabel } from "@kinvolk/headlamp-plugin/lib/CommonComponents";
import { Alert, AlertTitle, Box } from "@mui/material";
import type { ReactNode } from "react";
import type { Claim } from "./api";
import { needsNoRecord, summarise } from "./summary";
import { printable } from "./text";

const WRAP = { whiteSpace: "pre-wrap", overflowWrap: "anywhere" } as const;

/** Escapes a text. Elements have escaped theirs already. */
export function shown(content: ReactNode): ReactNode {
  return typeof content === "string" ? <span style={WRAP}>{printable(content)}</span> : content;
}

export function monospaced(lines: string[] = []): ReactNode {
  if (lines.length === 0) return undefined;
  return (
    <Box fontFamily="monospace" fontSize="0.85rem">
      {lines.map((line, index) => (
        <div key={index}>{shown(line)}</div>
      ))}
    </Box>
  );
}

/** Why an object is not simply Live: the deciding condition, and every warning. */
export function notes(claim: Claim): { reason: string; message?: string }[] {
  const summary = summarise(claim);
  const { warnings = [], conditions, waitsFor } = claim.status ?? {};
  if (summary.reason) return [summary, ...warnings];
  if (summary.state !== "Live" || !waitsFor) return warnings;
  // A Zone stays Live while its provider cannot be read.
  const programmed = conditions?.find((one) => one.type === "Programmed");
  return [{ reason: `Waits for ${waitsFor.cause}`, message: programmed?.message }, ...warnings];
}

function severity(claim: Claim): "success" | "warning" | "error" {
  const { state } = summarise(claim);
  if (["Refused", "Conflict", "Failed"].includes(state) && !needsNoRecord(claim)) return "error";
  return state === "Live" && notes(claim).length === 0 ? "success" : "warning";
}

export function State({ claim }: { claim: Claim }) {
  return (
    <Box>
      <StatusLabel status={severity(claim)}>{summarise(claim).state}</StatusLabel>
      {notes(claim).map(({ reason, message = "" }, index) => (
        <Box key={index} fontSize="0.8rem" title={printable(message)}>
          {printable(reason)}
        </Box>
      ))}
    </Box>
  );
}

export function Notes({ claim }: { claim: Claim }) {
  return notes(claim).map(({ reason, message }, index) => (
    <Alert key={index} severity={severity(claim)} sx={{ my: 1 }}>
      <AlertTitle color="inherit">{shown(reason)}</AlertTitle>
      {shown(message)}
    </Alert>
  ));
}

export function ReadError(props: { what: string; error: { status?: number; message: string }; children?: ReactNode }) {
  const isForbidden = props.error.status === 403;
  return (
    <Alert severity={isForbidden ? "info" : "error"} sx={{ my: 1 }}>
      <AlertTitle color="inherit">{shown(`${isForbidden ? "You may not" : "Cannot"} read ${props.what}`)}</AlertTitle>
      {isForbidden && props.children}
      <div>{shown(props.error.message)}</div>
    </Alert>
  );
}

/** `rows` is null while they are loading. */
export function Table<Row extends object>(props: {
  title: string;
  rows: Row[] | null;
  empty: string;
  columns: Record<string, (row: Row) => ReactNode>;
}) {
  const columns = Object.entries(props.columns).map(([label, cell]) => ({
    label,
    getter: (row: Row) => shown(cell(row)),
    gridTemplate: "minmax(8rem, auto)",
  }));
  return (
    <SectionBox title={props.title}>
      <SimpleTable data={props.rows} columns={columns} emptyMessage={props.empty} />
    </SectionBox>
  );
}
