import { ContentUnavailable } from './content-service.ts';

/** Pass this to `catch` to get `null` when a course file is unavailable. All other errors are rethrown. */
export function nullIfUnavailable(error: unknown): null {
  if (error instanceof ContentUnavailable) return null;
  throw error;
}
