/**
 * Runs the searches for the figures ahead of time. The results are stored in `figure-results.json`, so tests only have
 * to replay them. Answers that the app can't compute itself are shipped with it, in `stored-answers.json`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MAX_DEVICE_SEARCH_WORLDS } from '#view/figures/proof/figure-question.ts';
import type { StoredAnswer } from '#view/figures/proof/stored-answer.ts';
import { toSearchAnswer } from '#simulation/protocols/kit/search-answer.ts';
import {
  checkProofEvidence,
  findProofEvidence,
  createViolationTest,
  replaySerialisedRun,
  serialiseRun,
  searchExample,
  type ProofEvidence,
} from './evidence.ts';
import { loadFigureClaims, computeClaimFingerprint, type FigureClaim } from './figure-claims.ts';

const RESULTS_PATH = 'authoring/prove/figure-results.json';
const ANSWERS_PATH = 'src/view/figures/proof/stored-answers.json';
const MAX_SEARCH_WORLDS = 400_000;

/**
 * `found` means that a run breaks an invariant, `holds` means that none does, and `unknown` means that the search gave
 * up. `states` is the number of states that the search found.
 */
export type FigureResult = { readonly fingerprint: string; readonly states: number } & (
  | { readonly kind: 'found'; readonly run: string }
  | ({ readonly kind: 'holds'; readonly depth: number } & ProofEvidence)
  | { readonly kind: 'unknown' }
);
type FigureResults = Readonly<Record<string, FigureResult>>;

export const readFigureResults = (root: string): FigureResults =>
  JSON.parse(readFileSync(join(root, RESULTS_PATH), 'utf8')) as FigureResults;

function searchFigure(claim: FigureClaim): FigureResult {
  const { example } = claim;
  const result = searchExample(example, createViolationTest(example), MAX_SEARCH_WORLDS);
  const commonFields = { fingerprint: computeClaimFingerprint(claim), states: result.states };
  if (result.kind === 'unknown') return { kind: 'unknown', ...commonFields };
  if (result.kind === 'found') return { kind: 'found', ...commonFields, run: serialiseRun(example, result.path) };
  return { kind: 'holds', ...commonFields, depth: result.depth, ...findProofEvidence(claim) };
}

/** Returns any errors in a figure's stored result. It only replays runs, and doesn't search. */
export function checkFigureResult(claim: FigureClaim, result: FigureResult | undefined): readonly string[] {
  if (result?.fingerprint !== computeClaimFingerprint(claim)) {
    return ['the figure or its protocol has changed since the search'];
  }
  if (result.kind === 'unknown') return ['the search gave up, so ask a smaller question'];
  if (result.kind === 'holds') {
    // `breaks` is set if the figure itself shows an invariant being broken.
    return claim.simulation.breaks === undefined
      ? checkProofEvidence(claim, result)
      : ['the search denies what the figure shows'];
  }
  const replay = replaySerialisedRun(claim.example, result.run);
  return replay && createViolationTest(claim.example)(replay.world) ? [] : ['the stored run breaks nothing'];
}

/**
 * Builds the answers to ship with the app, for the searches that differ from the one a phone would run or are too large
 * for a phone.
 */
export function buildStoredAnswers(
  claims: readonly FigureClaim[],
  results: FigureResults,
): Readonly<Record<string, StoredAnswer>> {
  return Object.fromEntries(
    claims.flatMap((claim): [string, StoredAnswer][] => {
      const result = results[claim.key];
      if (!result || result.kind === 'unknown') return [];
      if (claim.notes.length === 0 && result.states < MAX_DEVICE_SEARCH_WORLDS) return [];
      const { example, entry, variation, notes, isNarrower } = claim;
      const { states } = result;
      const searchResult =
        result.kind === 'found'
          ? ({ kind: 'found', states, path: replaySerialisedRun(example, result.run)?.path ?? [] } as const)
          : ({ kind: 'impossible', states, depth: result.depth, edges: 0 } as const);
      const answer = toSearchAnswer(example, searchResult);
      if (answer.kind === 'holds') return [[claim.key, { ...answer, notes, isNarrower }]];
      // If the figure turns off one of the protocol's rules, the answer includes that mistake's description.
      const missingRule = entry.brokenRules[variation.broken ?? ''];
      const { path: _, ...answerWithoutPath } = answer;
      return [[claim.key, { ...answerWithoutPath, ...(missingRule !== undefined && { missing: missingRule }) }]];
    }),
  );
}

/**
 * Searches the figures that have no valid result, and rewrites both files. Returns whether every figure now has one.
 */
export function proveFigures(root: string): boolean {
  const claims = loadFigureClaims(root);
  const previousResults = readFigureResults(root);
  const results: Record<string, FigureResult> = {};
  const writeJson = (file: string, json: unknown) =>
    writeFileSync(join(root, file), `${JSON.stringify(json, null, 2)}\n`);
  let areAllValid = true;
  for (const claim of claims) {
    // Several figures can have the same claim, and so share a result.
    const existingResults = [...Object.values(results), ...Object.values(previousResults)];
    const fingerprint = computeClaimFingerprint(claim);
    const reusableResult = existingResults.find(
      (candidate) => candidate.fingerprint === fingerprint && checkFigureResult(claim, candidate).length === 0,
    );
    const result = (results[claim.key] = reusableResult ?? searchFigure(claim));
    if (reusableResult) continue;
    const errors = checkFigureResult(claim, result);
    console.log(`${claim.section} (${claim.key}): ${result.kind}, ${result.states.toLocaleString('en')} states`);
    for (const error of errors) console.error(`  ${error}`);
    areAllValid &&= errors.length === 0;
    // The searches take minutes, so save after each one in case the command is interrupted.
    writeJson(RESULTS_PATH, { ...previousResults, ...results });
  }
  writeJson(RESULTS_PATH, results);
  writeJson(ANSWERS_PATH, buildStoredAnswers(claims, results));
  return areAllValid;
}
