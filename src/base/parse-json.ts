/** Returns `null` if the text is missing or isn't valid JSON. */
export function parseJsonOrNull(json: string | null): unknown {
  try {
    return JSON.parse(json ?? 'null');
  } catch {
    return null;
  }
}
