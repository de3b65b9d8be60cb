/** The parts of the app that can be missing while the rest works (see `src/device/service-worker/file-groups.ts`). */
const partPatterns = {
  deeper: /content\/optional\/deeper-|assets\/hash-ring-/,
  records: /content\/optional\/records-/,
  outages: /content\/optional\/outages-/,
  design: /content\/optional\/designs-|assets\/design-(engine|patterns|databases)-/,
  sync: /assets\/sync-worker-/,
  scanner: /assets\/qr-scanner-/,
  formulas: /assets\/(formulas|stix-two-math)-/,
  ankiPackages: /assets\/(package-worker|sqlite3)-/,
} as const;

export type OptionalPart = keyof typeof partPatterns;

/** Returns the parts that need these files, or `null` if the rest of the app needs one of them. */
export function findOptionalParts(urls: readonly string[]): readonly OptionalPart[] | null {
  const allParts = Object.keys(partPatterns) as OptionalPart[];
  const parts = urls.map((url) => allParts.find((part) => partPatterns[part].test(url)));
  return parts.includes(undefined) ? null : allParts.filter((part) => parts.includes(part));
}
