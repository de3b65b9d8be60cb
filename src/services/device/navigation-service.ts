/** Takes the learner to other pages of the app. Paths here never include the base path. */
export interface NavigationService {
  /** Goes to `/path/`, as if a link had been followed. */
  readonly go: (path: string) => void;
  /** Goes to a path and replaces the current entry in the browser's history. */
  readonly replace: (path: string) => void;
  /**
   * Hides the update prompt while the learner is in the middle of a card, a check or a puzzle. Returns a function that
   * allows the prompt again.
   */
  readonly holdUpdates: () => () => void;
}

/** The address of one of the app's paths, including the base path that the app is served from. Every link uses this. */
export function href(path: string): string {
  return import.meta.env.BASE_URL.replace(/\/$/, '') + path;
}
