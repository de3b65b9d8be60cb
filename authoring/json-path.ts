/** Joins two paths. For example, `cards[3]` and `options[0].text` give `cards[3].options[0].text`. */
export function joinJsonPaths(outer: string, inner: string): string {
  if (outer === '' || inner === '') return outer + inner;
  return inner.startsWith('[') ? outer + inner : `${outer}.${inner}`;
}

/** Formats keys as a path. For example, `['cards', 3, 'id']` gives `cards[3].id`. */
export function formatJsonPath(keys: readonly PropertyKey[]): string {
  return keys.reduce<string>(
    (path, key) => joinJsonPaths(path, typeof key === 'number' ? `[${key}]` : String(key)),
    '',
  );
}

/** Returns whether `path` equals `outer` or is nested inside it. */
export const isWithinPath = (path: string, outer: string): boolean =>
  outer === '' || path === outer || path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`);

/**
 * Returns the nested value at a path such as `cards[3]`, or `undefined` if it's missing. Keys can't contain hyphens.
 */
export function getValueAtPath(json: unknown, path: string): unknown {
  return (path.match(/\w+/g) ?? []).reduce((value, key) => (value as Record<string, unknown> | undefined)?.[key], json);
}
