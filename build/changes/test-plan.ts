/** Decides what `npm test -- changed` runs. The step names must match those in `build/commands/steps.mjs`. */
import { findAffectedFiles, findImporters, isCodeFile, readModuleInfo, type ModuleInfo } from './affected-files.ts';
import { listChangedFiles, listProjectFiles, listRewordedFiles } from './changed-files.ts';
import { findAffectedReleaseSteps, allReleaseSteps } from './release-steps.ts';

/** Any step that the plan doesn't mention runs as usual. */
export interface TestPlan {
  /** The steps that the changes can't affect. */
  readonly unaffected: readonly string[];
  /** The steps that the changes may affect, but that are too slow for everyday work. */
  readonly postponed: readonly string[];
  /** Maps a step's name to the only files that it needs to check. */
  readonly filesOf: Readonly<Record<string, readonly string[]>>;
  /** The affected steps of `npm run test:release`. They're listed for the developer, but aren't run. */
  readonly releaseParts: readonly string[];
}

/** Every step depends on the installed packages and the tools' configuration. */
const configFilePatterns = [
  /^package(-lock)?\.json$/,
  /(^|\/)tsconfig[\w.]*\.json$/,
  /^(vitest\.config\.ts|knip\.json|\.oxlintrc\.json|\.oxfmtrc\.json|\.gitignore)$/,
];
/** Vitest loads these before the tests, so a change that affects them affects every test. */
const testSetupFiles = ['tests/support/clean-slate.ts', 'tests/support/every-test.ts'];
const staticCheckSteps = ['types', 'types of the pure folders', 'types of the service worker', 'unused code'];

/** In characters. A longer list wouldn't fit on a Windows command line, so the step checks every file instead. */
const MAX_FILE_LIST_LENGTH = 7000;

/** Builds the test plan for the changes in the working tree, or returns `undefined` if nothing has changed. */
export function planOfWorkTree(root: string): TestPlan | undefined {
  const changedFiles = listChangedFiles(root);
  if (changedFiles.length === 0) return undefined;
  const codeFiles = listProjectFiles(root).filter(isCodeFile);
  return buildTestPlan(
    codeFiles.map((file) => readModuleInfo(root, file)),
    changedFiles,
    listRewordedFiles(root),
  );
}

/** `rewordedFiles` are the changed files in which only the prose differs. They don't trigger any release steps. */
export function buildTestPlan(
  modules: readonly ModuleInfo[],
  changedFiles: readonly string[],
  rewordedFiles: readonly string[],
): TestPlan {
  const hasChanged = (pattern: RegExp): boolean => changedFiles.some((file) => pattern.test(file));
  if (configFilePatterns.some(hasChanged)) {
    return { unaffected: [], postponed: [], filesOf: {}, releaseParts: allReleaseSteps };
  }

  const affectedFiles = findAffectedFiles(modules, changedFiles);
  const moduleFiles = modules.map(({ file }) => file);
  const unaffected: string[] = [];
  const filesOf: Record<string, readonly string[]> = {};
  /** Skips the step if it has no files to check, and otherwise limits it to those files if the list is short enough. */
  const limitStepToFiles = (step: string, files: readonly string[]): void => {
    if (files.length === 0) unaffected.push(step);
    else if (files.join(' ').length <= MAX_FILE_LIST_LENGTH) filesOf[step] = files;
  };

  // Type-aware lint rules can also find a new problem in a file that imports a changed file.
  const changesAndImporters = new Set(changedFiles.flatMap((file) => [file, ...findImporters(modules, file)]));
  limitStepToFiles(
    'lint',
    moduleFiles.filter((file) => changesAndImporters.has(file)),
  );
  if (![...changesAndImporters].some(isCodeFile)) unaffected.push(...staticCheckSteps);
  if (!affectedFiles.has('build/check-content.ts')) unaffected.push('content');
  if (!testSetupFiles.some((file) => affectedFiles.has(file))) {
    limitStepToFiles(
      'source',
      moduleFiles.filter((file) => isQuickTest(file) && affectedFiles.has(file)),
    );
  }

  // Nearly every change affects the built site, so these steps only run if the build or their own tests have changed.
  const postponed: string[] = [];
  if (!hasChanged(/^(build\/|public\/|tests\/site\/|index\.html$|vite\.config\.ts$)/)) {
    postponed.push('build', 'what is shipped');
  }
  if (!hasChanged(/^tests\/e2e\/(support\/|learning-loop\.spec\.ts$|playwright\.config\.ts$)/)) {
    postponed.push('end to end: the learning loop');
  }
  const substantiveChanges = changedFiles.filter((file) => !rewordedFiles.includes(file));
  return { unaffected, postponed, filesOf, releaseParts: findAffectedReleaseSteps(modules, substantiveChanges) };
}

const isQuickTest = (file: string): boolean =>
  /\.test\.tsx?$/.test(file) && !/\.(slow|release)\.test\.|^tests\/(long|site)\//.test(file);
