/** What a step has done to a log, such as "stores z" or "replaces q with z". Entries at one index are equal if `keyOf` is. */
export function describeLogChange<Entry extends { readonly value: string }>(
  before: readonly Entry[],
  after: readonly Entry[],
  keyOf: (entry: Entry) => unknown,
): string {
  const differs = before.findIndex((entry, index) => !after[index] || keyOf(entry) !== keyOf(after[index]));
  const kept = differs < 0 ? before.length : differs;
  const [gone, added] = [before, after].map((log) =>
    log.length - kept > 3
      ? `${log.length - kept} entries`
      : log
          .slice(kept)
          .map(({ value }) => value)
          .join(', '),
  );
  if (!gone) return `stores ${added}`;
  return added ? `replaces ${gone} with ${added}` : `drops ${gone}`;
}
