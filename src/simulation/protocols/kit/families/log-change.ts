/**
 * Describes how a step changed a log, such as "stores z" or "replaces q with z". Two entries at the same index count as
 * equal if they have the same key. Only call this if the log has changed.
 */
export function describeLogChange<Entry extends { readonly value: string }>(
  before: readonly Entry[],
  after: readonly Entry[],
  keyOf: (entry: Entry) => unknown,
): string {
  const firstChangedIndex = before.findIndex((entry, index) => !after[index] || keyOf(entry) !== keyOf(after[index]));
  const commonPrefixLength = firstChangedIndex < 0 ? before.length : firstChangedIndex;
  const [removedText, addedText] = [before, after].map((log) =>
    log.length - commonPrefixLength > 3
      ? `${log.length - commonPrefixLength} entries`
      : log
          .slice(commonPrefixLength)
          .map(({ value }) => value)
          .join(', '),
  );
  if (!removedText) return `stores ${addedText}`;
  return addedText ? `replaces ${removedText} with ${addedText}` : `drops ${removedText}`;
}
