// @vitest-environment happy-dom
/** No verdict is more comforting than the released one. The sample identifies caveats by position, so they can be reworded. */
import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { markupToPlainText } from '#content/text/markup.ts';
import { computeDesignAnswers, type DesignAnswer } from '#simulation/design/answers.ts';
import type { DesignModel, DesignConfig } from '#simulation/design/model.ts';
import { parseConfigFragment } from '#simulation/design/config-link.ts';
import { listUnseenLosses } from '#simulation/design/unseen-losses.ts';
import type { LoadedDesign } from '#view/screens/design/load-design.ts';
import { buildVerdictText } from '#view/screens/design/verdict-text.ts';
import { DesignVerdict } from '#view/screens/design/design-verdict.tsx';
import { stripBackticks } from '#view/ui/text/text-with-code.tsx';
import { allDesignModels, readDesignText } from '#tests/simulation/design/configs.ts';
import { linesOf, sample } from './samples.ts';

/** Records are keyed by question. Everything but `counts` lists only what was visible without a tap. */
interface ReleasedVerdict {
  readonly model: string;
  readonly link: string;
  readonly counts: Record<string, [servers: number | null, withZone: number | null]>;
  /** An index into the question's `assumes`. */
  readonly assumptions: Record<string, number>;
  readonly outsideCounts: Record<string, 0 | 1>;
  /** How few faults lose data outside the model, according to the headline. */
  readonly lossInHeadline: 0 | 1 | null;
  readonly unseenLosses: number;
  readonly notes: readonly (keyof typeof notes)[];
}

const notes = { excluded: 'You excluded', operations: 'restart, promote or fence' };
const atMost = [/without (a|any) fault|nothing fails/, /without (a|any) fault|nothing fails|one fault/] as const;
const inWords: Record<number, RegExp> = {
  2: /takes (two faults|a [a-z ]+ and a )/,
  3: /takes (three faults|a [a-z ]+(, a | and two )|two [a-z ]+ and a )/,
};
const released = linesOf(sample('verdicts-7d2b3e56.jsonl')).map((line) => JSON.parse(line) as ReleasedVerdict);

/** Renders the verdict, and removes whatever takes a tap to see. */
function show(model: DesignModel, setUp: DesignConfig): readonly DesignAnswer[] {
  const page = { ...readDesignText(model), records: [], lessons: {} };
  const design = { model, page, sources: [] } as unknown as LoadedDesign;
  const answers = computeDesignAnswers(model, setUp);
  const words = buildVerdictText(design.page, setUp, answers.answers);
  const report = { answers, singles: null, combinations: null, hasFailed: false };
  const panel = { words, headline: words.headline, kicker: '', cause: '', headingRef: null };
  render(
    <DesignVerdict {...{ design, report, ...panel }} visit={{ setUp, view: 'verdict', tried: [] }} onShow={() => {}} />,
  );
  for (const hidden of document.querySelectorAll('details, dialog, .hidden-text')) hidden.remove();
  return answers.answers;
}

const textsOf = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map((part) => part.textContent);

function expectCounts({ question: { id, title }, servers, zone }: DesignAnswer, was: ReleasedVerdict): void {
  const counts = [servers, zone].map((finding) => finding?.faults.length ?? null);
  expect(counts).toEqual(was.counts[id]);
  const badge = textsOf(`#risk-${id} [data-found]`).join();
  const fewest = Math.min(...counts.map((count) => count ?? Infinity));
  const shown = badge === 'Not found' ? Infinity : Number(/\d/.exec(badge) ?? 0) + Number(badge.includes('zone +'));
  if (badge === 'At risk') expect(textsOf(`#risk-${id} .quiet`).join()).toMatch(inWords[fewest] ?? /^Not found/);
  else expect(shown).toBe(fewest);
  const outside = was.outsideCounts[id];
  if (outside !== undefined) expect(badge).toMatch(fewest > 1 ? /^At risk$/ : /^Yes/);
  const labels = [...textsOf(`#risk-${id} strong`), ...textsOf('h4').filter((text) => text.startsWith(title))];
  if (outside !== undefined) expect(labels.join()).toMatch(atMost[outside]);
}

test.each(released)('verdict %# of $model keeps its fault counts and its caveats', (was) => {
  const model = allDesignModels.find(({ id }) => id === was.model) ?? expect.fail();
  const linked = parseConfigFragment(model, was.link);
  const setUp = linked.ok ? linked.value : expect.fail(linked.error);
  const answers = show(model, setUp);
  expect(answers.map(({ question }) => question.id)).toEqual(Object.keys(was.counts));
  for (const answer of answers) expectCounts(answer, was);

  const unseen = listUnseenLosses(model.id, setUp.settings).map(stripBackticks);
  expect(unseen.length).toBeGreaterThanOrEqual(was.unseenLosses);
  const assumptions = Object.entries(was.assumptions).map(([id, index]) =>
    markupToPlainText(readDesignText(model).assumes?.[id]?.[index]?.text ?? expect.fail()),
  );
  for (const caveat of [...assumptions, ...unseen, ...was.notes.map((id) => notes[id]), 'up to three faults']) {
    expect(document.body.textContent).toContain(caveat);
  }
  if (was.lossInHeadline !== null) {
    expect(textsOf('[data-verdict=red] p, [data-verdict=amber] p').join()).toMatch(atMost[was.lossInHeadline]);
  }
});
