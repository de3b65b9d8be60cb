/**
 * Checks that no design verdict is more reassuring than the released one. The sample identifies caveats by position, so
 * they can be reworded.
 */
import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { markupToPlainText } from '#content/text/markup.ts';
import { computeDesignAnswers, type DesignAnswer } from '#optional/design/rules/answers.ts';
import type { DesignModel, DesignConfig } from '#optional/design/rules/model.ts';
import { parseConfigFragment } from '#optional/design/rules/config-link.ts';
import { listUnseenLosses } from '#optional/design/rules/unseen-losses.ts';
import type { LoadedDesign } from '#optional/design/screens/tool/load-design.ts';
import { buildVerdictText } from '#optional/design/screens/tool/verdict-text.ts';
import { DesignVerdict } from '#optional/design/screens/tool/design-verdict.tsx';
import { stripBackticks } from '#view/ui/text/text-with-code.tsx';
import { allDesignModels, readDesignText } from '#tests/optional/design/rules/configs.ts';
import { linesOf, sample } from '#tests/released/samples.ts';

/** The records are keyed by question ID. Except for `counts`, the fields only list what was visible without a tap. */
interface ReleasedVerdict {
  readonly model: string;
  readonly link: string;
  /** The number of faults in the finding without and with a zone failure, or `null` if there was no finding. */
  readonly counts: Record<string, [servers: number | null, withZone: number | null]>;
  /** An index into the question's `assumes`. */
  readonly assumptions: Record<string, number>;
  /** The number of faults that were said to be enough for a risk outside the model. */
  readonly outsideCounts: Record<string, 0 | 1>;
  /** The minimum number of faults that lose data outside the model, according to the headline. */
  readonly lossInHeadline: 0 | 1 | null;
  readonly unseenLosses: number;
  readonly notes: readonly (keyof typeof noteTexts)[];
}

const noteTexts = { excluded: 'You excluded', operations: 'restart, promote or fence' };
/** Matches text saying that at most this many faults are needed, indexed by that number. */
const atMostFaultsPatterns = [
  /without (a|any) fault|nothing fails/,
  /without (a|any) fault|nothing fails|one fault/,
] as const;
/** Matches text that spells out a fault count, keyed by that count. */
const faultCountPatterns: Record<number, RegExp> = {
  2: /takes (two faults|a [a-z ]+ and a )/,
  3: /takes (three faults|a [a-z ]+(, a | and two )|two [a-z ]+ and a )/,
};
const releasedVerdicts = linesOf(sample('verdicts-7d2b3e56.jsonl')).map((line) => JSON.parse(line) as ReleasedVerdict);

/** Renders the verdict, removes everything that's only visible after a tap, and returns the answers. */
function renderVerdict(model: DesignModel, setUp: DesignConfig): readonly DesignAnswer[] {
  const page = { ...readDesignText(model), records: [], lessons: {} };
  const design = { model, page, sources: [] } as unknown as LoadedDesign;
  const answers = computeDesignAnswers(model, setUp);
  const verdict = buildVerdictText(design.page, setUp, answers.answers);
  const report = { answers, singles: null, combinations: null, hasFailed: false };
  const panelProps = { verdict, headline: verdict.headline, kicker: '', cause: '', headingRef: null };
  render(
    <DesignVerdict
      {...{ design, report, ...panelProps }}
      visit={{ setUp, view: 'verdict', tried: [] }}
      onShow={() => {}}
    />,
  );
  for (const hiddenElement of document.querySelectorAll('details, dialog, .hidden-text')) hiddenElement.remove();
  return answers.answers;
}

const queryTexts = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map((element) => element.textContent);

function expectCounts(
  { question: { id, title }, servers, zone }: DesignAnswer,
  releasedVerdict: ReleasedVerdict,
): void {
  const counts = [servers, zone].map((finding) => finding?.faults.length ?? null);
  expect(counts).toEqual(releasedVerdict.counts[id]);
  const badge = queryTexts(`#risk-${id} [data-found]`).join();
  const minFaults = Math.min(...counts.map((count) => count ?? Infinity));
  const badgeFaults =
    badge === 'Not found' ? Infinity : Number(/\d/.exec(badge) ?? 0) + Number(badge.includes('zone +'));
  if (badge === 'At risk') {
    expect(queryTexts(`#risk-${id} .quiet`).join()).toMatch(faultCountPatterns[minFaults] ?? /^Not found/);
  } else expect(badgeFaults).toBe(minFaults);
  const outsideFaults = releasedVerdict.outsideCounts[id];
  if (outsideFaults !== undefined) expect(badge).toMatch(minFaults > 1 ? /^At risk$/ : /^Yes/);
  const labels = [...queryTexts(`#risk-${id} strong`), ...queryTexts('h4').filter((text) => text.startsWith(title))];
  if (outsideFaults !== undefined) expect(labels.join()).toMatch(atMostFaultsPatterns[outsideFaults]);
}

test.each(releasedVerdicts)('verdict %# for $model keeps its fault counts and its caveats', (releasedVerdict) => {
  const model = allDesignModels.find(({ id }) => id === releasedVerdict.model) ?? expect.fail();
  const parseResult = parseConfigFragment(model, releasedVerdict.link);
  const config = parseResult.ok ? parseResult.value : expect.fail(parseResult.error);
  const answers = renderVerdict(model, config);
  expect(answers.map(({ question }) => question.id)).toEqual(Object.keys(releasedVerdict.counts));
  for (const answer of answers) expectCounts(answer, releasedVerdict);

  const unseenLosses = listUnseenLosses(model.id, config.settings).map(stripBackticks);
  expect(unseenLosses.length).toBeGreaterThanOrEqual(releasedVerdict.unseenLosses);
  const assumptions = Object.entries(releasedVerdict.assumptions).map(([id, index]) =>
    markupToPlainText(readDesignText(model).assumes?.[id]?.[index]?.text ?? expect.fail()),
  );
  for (const caveat of [
    ...assumptions,
    ...unseenLosses,
    ...releasedVerdict.notes.map((id) => noteTexts[id]),
    'up to three faults',
  ]) {
    expect(document.body.textContent).toContain(caveat);
  }
  if (releasedVerdict.lossInHeadline !== null) {
    expect(queryTexts('[data-verdict=red] p, [data-verdict=amber] p').join()).toMatch(
      atMostFaultsPatterns[releasedVerdict.lossInHeadline],
    );
  }
});
