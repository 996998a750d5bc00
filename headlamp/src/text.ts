// Turns fields into text, without knowledge of record types or providers.

import type { Content } from "./api";

/** Escapes invisible characters as `kubectl dns` does. Bidirectional marks could show a name in a wrong order. */
export function printable(text: string): string {
  return text.replace(/(?! )[\p{C}\p{Z}]/gu, (character) => {
    if ("\t\n\r".includes(character)) return JSON.stringify(character).slice(1, -1);
    const hex = character.codePointAt(0)!.toString(16);
    if (hex.length <= 2) return `\\x${hex.padStart(2, "0")}`;
    return hex.length <= 4 ? `\\u${hex.padStart(4, "0")}` : `\\U${hex.padStart(8, "0")}`;
  });
}

/** Any value in one line, like YAML's flow style. */
export function inline(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inline).join(", ")}]`;
  return value && typeof value === "object" ? `{${fields(value).join(", ")}}` : String(value);
}

export function fields(value: object): string[] {
  return Object.entries(value).map(([key, one]) => `${key}: ${inline(one)}`);
}

/** All values, as the manifest has them. The status has only the first few. */
export function declaredValues(content: Content): string[] {
  const body = content[content.type.toLowerCase()] ?? content.rdata;
  if (!body) return content.options?.alias ? fields({ alias: content.options.alias }) : [];
  return Object.entries(body).flatMap(([key, value]) => {
    if (Array.isArray(value)) return value.map(inline);
    return typeof value === "string" ? value : fields({ [key]: value });
  });
}

export function typeOf({ type, setIdentifier }: Content): string {
  return setIdentifier ? `${type} (${setIdentifier})` : type;
}
