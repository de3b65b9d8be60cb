import type { RecordedRun } from '#content/figures/record.ts';

/** How a text quotes a fact of a recorded run: `{record:<record>/<fact>}`. */
const quotation = /\{record:([a-z0-9-]+)\/([a-z0-9-]+)\}/g;

/**
 * Puts the facts in place of their quotations, in every text of a file. A quoted fact therefore always says what the
 * record says. A quotation of a fact that does not exist stays as it is, and the content check reports it.
 */
export function interpolateRecordFacts(json: unknown, records: readonly RecordedRun[]): unknown {
  const facts = new Map(records.flatMap(({ id, facts: all }) => all.map((fact) => [`${id}/${fact.id}`, fact.text])));
  const fill = (value: unknown): unknown => {
    if (typeof value === 'string') {
      return value.replaceAll(quotation, (quoted, record, fact) => facts.get(`${record}/${fact}`) ?? quoted);
    }
    if (Array.isArray(value)) return value.map(fill);
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, fill(each)]));
  };
  return fill(json);
}

/** The quotations that are left in a text, because they name a record or a fact that does not exist. */
export const findUnresolvedFactQuotes = (text: string): readonly string[] => text.match(quotation) ?? [];
