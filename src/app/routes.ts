/** Maps every URL in the app to its screen. To add a screen, add its folder and an entry here. */
import type { RouteParams, Screen } from '#view/features/page/screen.ts';

export type Tab = 'today' | 'learn' | 'practise' | 'you' | 'settings' | 'sync';

export interface Route {
  /** A pattern with `:name` parameters and a trailing slash. A parameter that ends with `?` is optional. */
  readonly path: string;
  readonly tab: Tab;
  /** Loads the screen's code. */
  readonly open: () => Promise<Screen<unknown>>;
}

/** The screens for the simulator and recorded runs. They're left out of the build for a course that uses neither. */
const getLabRoutes = (): readonly Route[] => [
  route('/learn/records/:record?/', 'learn', () =>
    import('#view/screens/recorded-runs/records-screen.tsx').then((file) => file.recordsScreen),
  ),
  route('/puzzles/', 'practise', () =>
    import('#view/screens/puzzles/list/puzzles-screen.tsx').then((file) => file.puzzlesScreen),
  ),
  route('/puzzles/:puzzle/', 'practise', () =>
    import('#view/screens/puzzles/puzzle-screen.tsx').then((file) => file.puzzleScreen),
  ),
  route('/reference/:protocol/', 'learn', () =>
    import('#view/screens/reference/reference-screen.tsx').then((file) => file.referenceScreen),
  ),
  route('/design/', 'practise', () =>
    import('#view/screens/questions/models-screen.tsx').then((file) => file.modelsScreen),
  ),
  route('/outages/', 'practise', () =>
    import('#view/screens/outages/outages-screen.tsx').then((file) => file.outagesScreen),
  ),
  route('/outages/:id/', 'practise', () =>
    import('#view/screens/outages/outage-screen.tsx').then((file) => file.outageScreen),
  ),
  route('/design/:model/', 'practise', () =>
    import('#optional/design/screens/tool/design-screen.tsx').then((file) => file.designScreen),
  ),
  route('/design/:model/run/', 'practise', () =>
    import('#optional/design/screens/tool/design-run-screen.tsx').then((file) => file.designRunScreen),
  ),
  route('/lab/', 'practise', () => import('#optional/lab/screens/lab-screen.tsx').then((file) => file.labScreen)),
];

/** The first match wins, so `/learn/records/` must come before `/learn/:module/`, which also matches it. */
export const routes: readonly Route[] = [
  // Browser tests read the routes in Node, where there is no `env`.
  ...(import.meta.env?.WITHOUT_LAB ? [] : getLabRoutes()),
  route('/', 'today', () => import('#view/screens/today/today-screen.tsx').then((file) => file.todayScreen)),
  route('/learn/', 'learn', () => import('#view/screens/learn/learn-screen.tsx').then((file) => file.learnScreen)),
  route('/learn/:module/', 'learn', () =>
    import('#view/screens/module/module-screen.tsx').then((file) => file.moduleScreen),
  ),
  route('/revise/:module/', 'learn', () =>
    import('#view/screens/module/revision-screen.tsx').then((file) => file.revisionScreen),
  ),
  route('/practise/', 'practise', () =>
    import('#view/screens/practise/practise-screen.tsx').then((file) => file.practiseScreen),
  ),
  route('/concepts/', 'practise', () =>
    import('#view/screens/concepts/concepts-screen.tsx').then((file) => file.conceptsScreen),
  ),
  route('/concepts/:concept/', 'practise', () =>
    import('#view/screens/concepts/concept-screen.tsx').then((file) => file.conceptScreen),
  ),
  route('/concepts/:concept/explain/', 'practise', () =>
    import('#view/screens/concepts/explain-screen.tsx').then((file) => file.explainScreen),
  ),
  route('/questions/', 'practise', () =>
    import('#view/screens/questions/questions-screen.tsx').then((file) => file.questionsScreen),
  ),
  route('/questions/cases/', 'practise', () =>
    import('#view/screens/attempt/case/case-screen.tsx').then((file) => file.caseScreen),
  ),
  route('/questions/review/', 'practise', () =>
    import('#optional/design/screens/review/design-review-screen.tsx').then((file) => file.designReviewScreen),
  ),
  route('/search/', 'learn', () => import('#view/screens/search/search-screen.tsx').then((file) => file.searchScreen)),
  route('/you/', 'you', () => import('#view/screens/progress/progress-screen.tsx').then((file) => file.progressScreen)),
  route('/you/notes/', 'you', () => import('#view/screens/progress/notes-screen.tsx').then((file) => file.notesScreen)),
  route('/you/record/', 'you', () =>
    import('#view/screens/progress/course-record-screen.tsx').then((file) => file.courseRecordScreen),
  ),
  route('/you/finished/', 'you', () =>
    import('#view/screens/progress/course-record-screen.tsx').then((file) => file.courseEndScreen),
  ),
  route('/you/settings/', 'settings', () =>
    import('#view/screens/settings/settings-screen.tsx').then((file) => file.settingsScreen),
  ),
  route('/you/sync/', 'sync', () => import('#optional/sync/screens/sync-screen.tsx').then((file) => file.syncScreen)),
  route('/you/sources/', 'settings', () =>
    import('#view/screens/settings/sources-screen.tsx').then((file) => file.sourcesScreen),
  ),
  route('/learn/:module/:section/', 'learn', () =>
    import('#view/screens/lesson/lesson-screen.tsx').then((file) => file.lessonScreen),
  ),
  route('/learn/:module/:section/summary/', 'learn', () =>
    import('#view/screens/lesson/summary-screen.tsx').then((file) => file.summaryScreen),
  ),
  route('/check/:module/', 'learn', () =>
    import('#view/screens/attempt/check/check-screen.tsx').then((file) => file.checkScreen),
  ),
  route('/quiz/:concept/', 'practise', () =>
    import('#view/screens/attempt/quiz/quiz-screen.tsx').then((file) => file.quizScreen),
  ),
  route('/exam/', 'learn', () => import('#view/screens/attempt/quiz/exam-screen.tsx').then((file) => file.examScreen)),
  route('/practise/questions/', 'practise', () =>
    import('#view/screens/practise/checks-screen.tsx').then((file) => file.checksScreen),
  ),
  route('/practise/mixed/', 'practise', () =>
    import('#view/screens/attempt/quiz/mixed-screen.tsx').then((file) => file.mixedScreen),
  ),
  route('/practise/drills/:family/', 'practise', () =>
    import('#view/screens/practise/drill-screen.tsx').then((file) => file.drillScreen),
  ),
  route('/cards/', 'practise', () => import('#view/screens/cards/cards-screen.tsx').then((file) => file.cardsScreen)),
  route('/cards/import/', 'practise', () =>
    import('#optional/card-files/screens/import-screen.tsx').then((file) => file.importScreen),
  ),
  route('/cards/cram/', 'practise', () =>
    import('#view/screens/cards/cram-screen.tsx').then((file) => file.cramScreen),
  ),
  route('/minutes/', 'today', () =>
    import('#view/screens/minutes/minutes-screen.tsx').then((file) => file.minutesScreen),
  ),
  route('/review/', 'today', () => import('#view/screens/review/review-screen.tsx').then((file) => file.reviewScreen)),
];

/** Creates a route. The type of the screen's data is erased, because only the screen itself uses that data. */
function route<Data>(path: string, tab: Tab, open: () => Promise<Screen<Data>>): Route {
  return { path, tab, open: open as () => Promise<Screen<unknown>> };
}

/**
 * Finds the route for a path, and the values of its `:name` parameters. The path excludes the base path, and its
 * trailing slash is optional.
 */
export function matchRoute(path: string): { readonly route: Route; readonly params: RouteParams } | undefined {
  const segments = splitPath(path);
  for (const candidate of routes) {
    const pattern = splitPath(candidate.path);
    const matchesSegment = (patternSegment: string, index: number): boolean =>
      patternSegment.startsWith(':')
        ? index < segments.length || patternSegment.endsWith('?')
        : patternSegment === segments[index];
    if (segments.length > pattern.length || !pattern.every(matchesSegment)) continue;
    const params = segments.flatMap((segment, index) => {
      const name = /^:(\w+)/.exec(pattern[index] ?? '')?.[1];
      return name ? [[name, decodeURIComponent(segment)] as const] : [];
    });
    return { route: candidate, params: Object.fromEntries(params) };
  }
  return undefined;
}

const splitPath = (path: string): readonly string[] => path.split('/').filter(Boolean);
