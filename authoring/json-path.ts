/** Joins two paths: `cards[3]` and `options[0].text` make `cards[3].options[0].text`. */
export function joinJsonPaths(outer: string, inner: string): string {
  if (outer === '' || inner === '') return outer + inner;
  return inner.startsWith('[') ? outer + inner : `${outer}.${inner}`;
}

export function formatJsonPath(keys: readonly PropertyKey[]): string {
  return keys.reduce<string>(
    (path, key) => joinJsonPaths(path, typeof key === 'number' ? `[${key}]` : String(key)),
    '',
  );
}

/** Whether a path is the outer one, or leads into it. */
export const isWithinPath = (path: string, outer: string): boolean =>
  outer === '' || path === outer || path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`);

/** The part of a JSON value at a path such as `cards[3]`. */
export function getValueAtPath(json: unknown, path: string): unknown {
  return (path.match(/\w+/g) ?? []).reduce((part, key) => (part as Record<string, unknown> | undefined)?.[key], json);
}
