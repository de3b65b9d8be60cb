import type { Page } from '@playwright/test';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { loadContentFromDisk } from '#build/content-from-disk.ts';
import { openRound, winImpossibleRound } from '#tests/e2e/support/puzzle-player.ts';
import { distFolder } from '#tests/support/built-site.ts';
import { type BenchContext, measureInChromium } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult, formatBenchMs } from './measure.ts';

interface Claim {
  readonly puzzle: ProvenPuzzle;
  readonly round: ProvenRound;
  readonly index: number;
}

interface Proven {
  readonly ms: number;
  /** The longest time for which the page could not react, or 0 if no task took 50 ms. */
  readonly longestTaskMs: number;
}

/** Measures the longest proofs that a learner's device has to make, on the screen of the puzzle. */
export async function* benchProofs({ root, effort: { runs, scale } }: BenchContext): AsyncIterable<BenchResult> {
  const claims = (await claimsOf(root)).toSorted((one, other) => other.round.truth.states - one.round.truth.states);
  const mostStates = scale * (claims[0]?.round.truth.states ?? 0);
  const longest = claims.filter(({ round }) => round.truth.states <= mostStates).slice(0, runs);
  yield* measureInChromium(distFolder, async function* (browser, url) {
    for (const claim of longest) {
      const page = await browser.newPage({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });
      const { ms, longestTaskMs } = await prove(page, url, claim);
      await page.close();
      const what = `proof of ${claim.puzzle.id}, round ${claim.index + 1}: ${formatRoundedNumber(claim.round.truth.states)} states`;
      yield { what, measured: formatBenchMs(ms), budget: '' };
      yield { what: '  longest task of the page meanwhile', measured: formatBenchMs(longestTaskMs), budget: '≤ 50 ms' };
    }
  });
}

async function claimsOf(root: string): Promise<readonly Claim[]> {
  const { content } = loadContentFromDisk(root).visit();
  const { modules } = await content.track();
  const pages = await Promise.all(modules.map(({ id }) => content.puzzlesOf(id)));
  return pages.flatMap((page) =>
    (page?.puzzles ?? []).flatMap((puzzle) =>
      puzzle.rounds
        .filter(({ isExtra }) => !isExtra)
        .flatMap((round, index) => (round.truth.kind === 'impossible' ? [{ puzzle, round, index }] : [])),
    ),
  );
}

/** Wins the round, and then measures the time from a tap on "Prove it again" until the proof is complete. */
async function prove(page: Page, url: string, { puzzle, round, index }: Claim): Promise<Proven> {
  const address = `${url}puzzles/${puzzle.id}/`;
  await openRound(page, address, index);
  await winImpossibleRound(page, round);
  return page.getByRole('button', { name: 'Prove it again' }).evaluate(
    (button: HTMLElement) =>
      new Promise<Proven>((resolve) => {
        let longestTaskMs = 0;
        new PerformanceObserver((list) => {
          for (const { duration } of list.getEntries()) longestTaskMs = Math.max(longestTaskMs, duration);
        }).observe({ type: 'longtask' });
        const proof = button.closest('section');
        if (!proof) throw new Error('The button is not in the section of the proof.');
        const beganMs = performance.now();
        new MutationObserver(() => {
          if (proof.getAttribute('aria-busy') === 'true') return;
          // The browser reports a long task only after it has ended.
          setTimeout(() => resolve({ ms: performance.now() - beganMs, longestTaskMs }));
        }).observe(proof, { attributeFilter: ['aria-busy'] });
        button.click();
      }),
  );
}
