import type { Page } from '@playwright/test';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { loadContentFromDisk } from '#build/content/content-from-disk.ts';
import { openRound, winImpossibleRound } from '#tests/e2e/support/puzzle-player.ts';
import { distFolder } from '#tests/support/built-site.ts';
import { type BenchContext, measureInChromium } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult, formatBenchMs } from './measure.ts';

/**
 * A round that's impossible to win, which the learner's device can prove. `index` is its position among the puzzle's
 * main rounds.
 */
interface ImpossibleRound {
  readonly puzzle: ProvenPuzzle;
  readonly round: ProvenRound;
  readonly index: number;
}

interface ProofTimes {
  /** The time until the proof is complete. */
  readonly ms: number;
  /** The longest time that the page was unresponsive, or 0 if no task took 50 ms or more. */
  readonly longestTaskMs: number;
}

/** Measures the longest proofs that a learner's device has to compute on a puzzle's screen. */
export async function* benchProofs({ root, effort: { runs, scale } }: BenchContext): AsyncIterable<BenchResult> {
  const impossibleRounds = (await listImpossibleRounds(root)).toSorted(
    (a, b) => b.round.truth.states - a.round.truth.states,
  );
  // `--short` lowers this limit, and so picks a smaller proof. A full run takes the largest ones.
  const maxStates = scale * (impossibleRounds[0]?.round.truth.states ?? 0);
  const largestRounds = impossibleRounds.filter(({ round }) => round.truth.states <= maxStates).slice(0, runs);
  yield* measureInChromium(distFolder, async function* (browser, url) {
    for (const target of largestRounds) {
      const page = await browser.newPage({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });
      const { ms, longestTaskMs } = await timeProof(page, url, target);
      await page.close();
      const what = `proof of ${target.puzzle.id}, round ${target.index + 1}: ${formatRoundedNumber(target.round.truth.states)} states`;
      yield { what, measured: formatBenchMs(ms), budget: '' };
      yield { what: '  longest task of the page meanwhile', measured: formatBenchMs(longestTaskMs), budget: '≤ 50 ms' };
    }
  });
}

async function listImpossibleRounds(root: string): Promise<readonly ImpossibleRound[]> {
  const { content } = loadContentFromDisk(root).visit();
  const { modules } = await content.track();
  const puzzlePages = await Promise.all(modules.map(({ id }) => content.modulePuzzles(id)));
  return puzzlePages.flatMap((puzzlePage) =>
    (puzzlePage?.puzzles ?? []).flatMap((puzzle) =>
      puzzle.rounds
        .filter(({ isExtra }) => !isExtra)
        .flatMap((round, index) => (round.truth.kind === 'impossible' ? [{ puzzle, round, index }] : [])),
    ),
  );
}

/** Wins the round, and then measures the time from a tap on "Prove it again" until the proof is complete. */
async function timeProof(page: Page, url: string, { puzzle, round, index }: ImpossibleRound): Promise<ProofTimes> {
  const puzzleUrl = `${url}puzzles/${puzzle.id}/`;
  await openRound(page, puzzleUrl, index);
  await winImpossibleRound(page, round);
  return page.getByRole('button', { name: 'Prove it again' }).evaluate(
    (button: HTMLElement) =>
      new Promise<ProofTimes>((resolve) => {
        let longestTaskMs = 0;
        new PerformanceObserver((list) => {
          for (const { duration } of list.getEntries()) longestTaskMs = Math.max(longestTaskMs, duration);
        }).observe({ type: 'longtask' });
        const proofSection = button.closest('section');
        if (!proofSection) throw new Error('The button is not in the section of the proof.');
        const startMs = performance.now();
        new MutationObserver(() => {
          if (proofSection.getAttribute('aria-busy') === 'true') return;
          // The browser reports a long task only after it has ended.
          setTimeout(() => resolve({ ms: performance.now() - startMs, longestTaskMs }));
        }).observe(proofSection, { attributeFilter: ['aria-busy'] });
        button.click();
      }),
  );
}
