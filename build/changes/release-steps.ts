/** Decides which steps of `npm run test:release` a change affects. The names are those in `build/commands/steps.mjs`. */
import { findAffectedFiles, type ModuleInfo } from './affected-files.ts';

interface ReleasePart {
  readonly name: string;
  /** Matches the files with its tests. */
  readonly tests: RegExp;
  /**
   * Matches the sources that it covers. A test in a browser uses the whole app without importing it, so this has to be
   * said by hand. If it is absent, the part covers what its tests import or read.
   */
  readonly covers?: RegExp;
}

const engines = {
  tests: /^tests\/engines\//,
  covers: /^(src\/device\/|src\/view\/app\/|public\/|build\/(browsers\/|service-worker))/,
};

const parts: readonly ReleasePart[] = [
  {
    name: 'whole walks',
    tests:
      /^tests\/(e2e\/\w+\/(steps|outages|design|main-button)|long\/(accessibility|experiments|moves-in-reach|narrow-screens|questions-fit))\./,
    covers:
      /^src\/view\/.*\.(css|tsx)$|^(content|src\/view\/(figures|ui)|src\/simulation\/puzzles|tools\/screenshots)\//,
  },
  {
    name: 'whole walks in webkit',
    tests: /^tests\/engines\/pictures\//,
    covers: /^(content|src\/view\/(figures|ui\/(drawing|styles)|screens\/(lesson\/step|puzzles)))\//,
  },
  {
    name: 'older releases',
    tests:
      /^tests\/(e2e\/\w+\/(import-\w+|backup|update-stalls|design-review-released)|long\/([\w-]*release|deck-names))\.spec\.ts$/,
    covers: /^(src\/device\/|src\/study\/(progress|planner|card-files)\/|public\/|build\/service-worker)/,
  },
  {
    name: 'the largest import',
    tests: /^tests\/long\/many-cards\./,
    covers: /^src\/(study\/(card-files|text-search)|device\/(storage|workers|services\/(cards|backup)))\//,
  },
  { name: 'other installs', tests: /^tests\/long\/package\./, covers: /^(build\/|vite\.config\.ts$)/ },
  { name: 'slow proofs', tests: /^tests\/(?!docs\/).*\.test\.tsx?$/ },
  {
    name: 'samples of the guides',
    tests: /^tests\/docs\/how-to\./,
    covers: /^(docs\/(how-to\/|writing-content)|authoring\/|src\/(content|simulation|study\/(assessment|drills))\/)/,
  },
  {
    name: 'an added module',
    tests: /^tests\/docs\/added-module\./,
    covers:
      /^(examples\/module\/|authoring\/lint\/|docs\/how-to\/add-a-module\.|build\/(compiled-content|content-from-disk)\.|tests\/(support\/(pinned-|course-index\.|every-test\.)|authoring\/(brief|course-on-disk)\.))/,
  },
  {
    name: 'other courses',
    tests: /^tests\/long\/(another-course|released-courses)\./,
    covers: /^(authoring|build|examples|src\/content|src\/view\/screens\/(lesson|puzzles|outages))\//,
  },
  { name: 'every engine: webkit', ...engines },
  { name: 'every engine: firefox', ...engines },
  { name: 'a short run of the bench', tests: /^tools\/bench\// },
  { name: 'the screen reader', tests: /^tests\/long\/(screen-reader\.|orca\/)/, covers: /^src\/view\/.*\.tsx$/ },
];

export const allReleaseSteps: readonly string[] = parts.map(({ name }) => name);

export function findAffectedReleaseSteps(
  modules: readonly ModuleInfo[],
  changed: readonly string[],
): readonly string[] {
  const otherTests = modules.filter(({ file, hasReleaseTests }) => /\.test\.tsx?$/.test(file) && !hasReleaseTests);
  const ignored = new Set(otherTests.map(({ file }) => file));
  const affected = [...findAffectedFiles(modules, changed)].filter((file) => !ignored.has(file));
  // A browser test imports a few modules of the app, which says nothing about what it covers.
  const changedTests = changed.filter((file) => /^(tests|tools)\//.test(file));
  const affectedTests = [...findAffectedFiles(modules.map(withoutReads), changedTests)];
  const isAffected = ({ tests, covers }: ReleasePart): boolean => {
    if (covers === undefined) return affected.some((file) => tests.test(file));
    return changed.some((file) => covers.test(file)) || affectedTests.some((file) => tests.test(file));
  };
  return parts.filter(isAffected).map(({ name }) => name);
}

const withoutReads = (module: ModuleInfo): ModuleInfo => ({ ...module, reads: [] });
