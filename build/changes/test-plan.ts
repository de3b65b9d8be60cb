/** Decides what `npm test -- changed` runs. The names are those of the steps in `build/commands/steps.mjs`. */
import { findAffectedFiles, findImporters, isCodeFile, readModuleInfo, type ModuleInfo } from './affected-files.ts';
import { listChangedFiles, listProjectFiles, listRewordedFiles } from './changed-files.ts';
import { findAffectedReleaseSteps, allReleaseSteps } from './release-steps.ts';

/** A step that the plan does not name runs as usual. */
export interface TestPlan {
  /** The steps that the changes cannot affect. */
  readonly unaffected: readonly string[];
  /** The steps that the changes may affect, but that take too long for everyday work. */
  readonly postponed: readonly string[];
  /** The steps that look only at these files. */
  readonly filesOf: Readonly<Record<string, readonly string[]>>;
  /** The steps of `npm run test:release` that the changes affect. They are only named. */
  readonly releaseParts: readonly string[];
}

/** Every step depends on the packages and on the configuration of the tools. */
const configuration = [
  /^package(-lock)?\.json$/,
  /(^|\/)tsconfig[\w.]*\.json$/,
  /^(vitest\.config\.ts|knip\.json|\.oxlintrc\.json|\.oxfmtrc\.json|\.gitignore)$/,
];
const setUpOfTests = ['tests/support/clean-slate.ts', 'tests/support/every-test.ts'];
const checksOfCode = ['types', 'types of the pure folders', 'types of the service worker', 'unused code'];

/** A longer list would not fit into a command line on Windows, so the step then looks at all files. */
const MOST_CHARACTERS = 7000;

/** `undefined` if nothing has changed. */
export function planOfWorkTree(root: string): TestPlan | undefined {
  const changed = listChangedFiles(root);
  if (changed.length === 0) return undefined;
  const code = listProjectFiles(root).filter(isCodeFile);
  return buildTestPlan(
    code.map((file) => readModuleInfo(root, file)),
    changed,
    listRewordedFiles(root),
  );
}

export function buildTestPlan(
  modules: readonly ModuleInfo[],
  changed: readonly string[],
  reworded: readonly string[],
): TestPlan {
  const hasChanged = (pattern: RegExp): boolean => changed.some((file) => pattern.test(file));
  if (configuration.some(hasChanged)) {
    return { unaffected: [], postponed: [], filesOf: {}, releaseParts: allReleaseSteps };
  }

  const affected = findAffectedFiles(modules, changed);
  const existing = modules.map(({ file }) => file);
  const unaffected: string[] = [];
  const filesOf: Record<string, readonly string[]> = {};
  const limit = (step: string, files: readonly string[]): void => {
    if (files.length === 0) unaffected.push(step);
    else if (files.join(' ').length <= MOST_CHARACTERS) filesOf[step] = files;
  };

  // The rules that know types can also find a new mistake in a file that uses a changed one.
  const nearChanges = new Set(changed.flatMap((file) => [file, ...findImporters(modules, file)]));
  limit(
    'lint',
    existing.filter((file) => nearChanges.has(file)),
  );
  if (![...nearChanges].some(isCodeFile)) unaffected.push(...checksOfCode);
  if (!affected.has('build/check-content.ts')) unaffected.push('content');
  if (!setUpOfTests.some((file) => affected.has(file))) {
    limit(
      'source',
      existing.filter((file) => isQuickTest(file) && affected.has(file)),
    );
  }

  // Nearly every change reaches the built site, so its steps run only for changes to the build or to their own tests.
  const postponed: string[] = [];
  if (!hasChanged(/^(build\/|public\/|tests\/site\/|index\.html$|vite\.config\.ts$)/)) {
    postponed.push('build', 'what is shipped');
  }
  if (!hasChanged(/^tests\/e2e\/(support\/|learning-loop\.spec\.ts$|playwright\.config\.ts$)/)) {
    postponed.push('end to end: the learning loop');
  }
  const beyondWording = changed.filter((file) => !reworded.includes(file));
  return { unaffected, postponed, filesOf, releaseParts: findAffectedReleaseSteps(modules, beyondWording) };
}

const isQuickTest = (file: string): boolean =>
  /\.test\.tsx?$/.test(file) && !/\.(slow|release)\.test\.|^tests\/(long|site)\//.test(file);
