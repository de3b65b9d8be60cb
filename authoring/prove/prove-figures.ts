/**
 * Answers the questions of the figures ahead of time. What the searches found is kept in `figure-results.json`, so that
 * tests only have to replay it. The app gets the answers that a phone could not find itself.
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

const RESULTS = 'authoring/prove/figure-results.json';
const ANSWERS = 'src/view/figures/proof/stored-answers.json';
const MOST_WORLDS = 400_000;

export type FigureResult = { readonly fingerprint: string; readonly states: number } & (
  | { readonly kind: 'found'; readonly run: string }
  | ({ readonly kind: 'holds'; readonly depth: number } & ProofEvidence)
  | { readonly kind: 'unknown' }
);
type Results = Readonly<Record<string, FigureResult>>;

export const readFigureResults = (root: string): Results =>
  JSON.parse(readFileSync(join(root, RESULTS), 'utf8')) as Results;

function resultOf(claim: FigureClaim): FigureResult {
  const { example } = claim;
  const result = searchExample(example, createViolationTest(example), MOST_WORLDS);
  const found = { fingerprint: computeClaimFingerprint(claim), states: result.states };
  if (result.kind === 'unknown') return { kind: 'unknown', ...found };
  if (result.kind === 'found') return { kind: 'found', ...found, run: serialiseRun(example, result.path) };
  return { kind: 'holds', ...found, depth: result.depth, ...findProofEvidence(claim) };
}

/** What is wrong with the stored result of a figure. This replays runs, and does not search. */
export function checkFigureResult(claim: FigureClaim, result: FigureResult | undefined): readonly string[] {
  if (result?.fingerprint !== computeClaimFingerprint(claim))
    return ['the figure or its protocol has changed since the search'];
  if (result.kind === 'unknown') return ['the search gave up, so ask a smaller question'];
  if (result.kind === 'holds') {
    return claim.simulation.breaks === undefined
      ? checkProofEvidence(claim, result)
      : ['the search denies what the figure shows'];
  }
  const end = replaySerialisedRun(claim.example, result.run);
  return end && createViolationTest(claim.example)(end.world) ? [] : ['the stored run breaks nothing'];
}

/** The answers to those questions that differ from what a phone would ask, or that are too large for it. */
export function buildStoredAnswers(
  claims: readonly FigureClaim[],
  results: Results,
): Readonly<Record<string, StoredAnswer>> {
  return Object.fromEntries(
    claims.flatMap((claim): [string, StoredAnswer][] => {
      const result = results[claim.key];
      if (!result || result.kind === 'unknown') return [];
      if (claim.notes.length === 0 && result.states < MAX_DEVICE_SEARCH_WORLDS) return [];
      const { example, entry, variation, notes, isNarrower } = claim;
      const { states } = result;
      const searched =
        result.kind === 'found'
          ? ({ kind: 'found', states, path: replaySerialisedRun(example, result.run)?.path ?? [] } as const)
          : ({ kind: 'impossible', states, depth: result.depth, edges: 0 } as const);
      const answer = toSearchAnswer(example, searched);
      if (answer.kind === 'holds') return [[claim.key, { ...answer, notes, isNarrower }]];
      const missing = entry.brokenRules[variation.broken ?? ''];
      const { path: _, ...found } = answer;
      return [[claim.key, { ...found, ...(missing !== undefined && { missing }) }]];
    }),
  );
}

/** Searches the figures whose results are missing or stale. Returns whether all are settled. */
export function proveFigures(root: string): boolean {
  const claims = loadFigureClaims(root);
  const before = readFigureResults(root);
  const results: Record<string, FigureResult> = {};
  const write = (file: string, json: unknown) => writeFileSync(join(root, file), `${JSON.stringify(json, null, 2)}\n`);
  let isSettled = true;
  for (const claim of claims) {
    // Several figures may ask the same question.
    const known = [...Object.values(results), ...Object.values(before)];
    const fingerprint = computeClaimFingerprint(claim);
    const kept = known.find((each) => each.fingerprint === fingerprint && checkFigureResult(claim, each).length === 0);
    const result = (results[claim.key] = kept ?? resultOf(claim));
    if (kept) continue;
    const errors = checkFigureResult(claim, result);
    console.log(`${claim.section} (${claim.key}): ${result.kind}, ${result.states.toLocaleString('en')} states`);
    for (const error of errors) console.error(`  ${error}`);
    isSettled &&= errors.length === 0;
    // The searches take minutes, so a run that is interrupted keeps what it has found.
    write(RESULTS, { ...before, ...results });
  }
  write(RESULTS, results);
  write(ANSWERS, buildStoredAnswers(claims, results));
  return isSettled;
}
