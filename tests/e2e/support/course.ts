/** Reads the course from the build that the tests serve. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type {
  CheckBank,
  ConceptPages,
  Deck,
  ModuleContent,
  ProvenPuzzle,
  ProvenRound,
  PuzzlePages,
  TrackFront,
  TrackIndex,
} from '#content/compiled.ts';
import { thisVersion } from './builds.ts';

/** Reads the file only when a test needs it, because Playwright loads the test files before the build is ready. */
export function shipped<Content>(name: string, path = 'content', site = thisVersion.outDir): Content {
  const folder = join(site, path);
  const file = readdirSync(folder).find(
    (each) => each.startsWith(`${name}-`) && /^-\w+\.json$/.test(each.slice(name.length)),
  );
  if (file === undefined) throw new Error(`the build ships no ${name}`);
  return JSON.parse(readFileSync(join(folder, file), 'utf8')) as Content;
}

export const deck = (): Deck => shipped('cards');
export const trackFront = (): TrackFront => shipped('front');
/** The modules that a learner can take, in order. */
export const courseModules = (): TrackIndex['modules'] =>
  shipped<TrackIndex>('track').modules.filter(({ status }) => status === 'complete');
export const checkBank = (module: string): CheckBank => shipped(`check-${module}`);
export const deeperBank = (module: string): CheckBank =>
  shipped<{ bank: CheckBank }>(`deeper-${module}`, 'content/optional').bank;
export const deeperSections = (module: string): ModuleContent['sections'] =>
  shipped<ModuleContent>(`deeper-${module}`, 'content/optional').sections;
export const moduleContent = (module: string): ModuleContent => shipped(`module-${module}`);
export const conceptPages = (): ConceptPages => shipped('concepts');
export const puzzlesOf = (module: string): readonly ProvenPuzzle[] => shipped<PuzzlePages>(`puzzles-${module}`).puzzles;

export function roundOf(puzzle: string, round: string): ProvenRound {
  const all = ['5.1', '5.2', '5.3'].flatMap(puzzlesOf);
  const found = all.find(({ id }) => id === puzzle)?.rounds.find(({ id }) => id === round);
  if (!found) throw new Error(`There is no round ${round} in ${puzzle}.`);
  return found;
}
