/**
 * A `catch` handler for code that couldn't be downloaded, which rethrows any other error. Each browser has a different
 * message for a failed `import()`, but they all contain "module".
 */
export function nullIfImportFailed(error: unknown): null {
  if (error instanceof TypeError && /module/i.test(error.message)) return null;
  throw error;
}

/** The storage error for a call whose code couldn't be downloaded. */
export const IMPORT_ERROR = { kind: 'unknown', message: 'a part of Quorum couldn’t be downloaded' } as const;
