import type { RecordedRun } from '#content/figures/record.ts';

/** Matches a placeholder that quotes a fact from a recorded run: `{record:<record>/<fact>}`. */
const FACT_QUOTE_PATTERN = /\{record:([a-z0-9-]+)\/([a-z0-9-]+)\}/g;

/**
 * Replaces the placeholders in every string of a file with their facts, so a quoted fact always matches its record. A
 * placeholder for an unknown fact is left in place, and the content check reports it.
 */
export function interpolateRecordFacts(json: unknown, records: readonly RecordedRun[]): unknown {
  const factTextByRef = new Map(
    records.flatMap(({ id, facts: recordFacts }) => recordFacts.map((fact) => [`${id}/${fact.id}`, fact.text])),
  );
  const interpolate = (value: unknown): unknown => {
    if (typeof value === 'string') {
      return value.replaceAll(
        FACT_QUOTE_PATTERN,
        (placeholder, recordId, factId) => factTextByRef.get(`${recordId}/${factId}`) ?? placeholder,
      );
    }
    if (Array.isArray(value)) return value.map(interpolate);
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, interpolate(child)]));
  };
  return interpolate(json);
}

/** Returns the placeholders that remain in the text because their record or fact doesn't exist. */
export const findUnresolvedFactQuotes = (text: string): readonly string[] => text.match(FACT_QUOTE_PATTERN) ?? [];
