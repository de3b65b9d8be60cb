import { cleanup, render, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { PrintedSection } from '#view/features/print/printed-reading.tsx';
import type { CourseFixture } from '#tests/authoring/fixture.ts';
import { convertToStepsWithSummary } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { buildSearchDocuments } from '#study/text-search/search-documents.ts';
import { findStepIndicator, gradeCards, readLogLines, openInNewHistoryEntry } from './reader.ts';

/** Sets up three main steps, followed by a question, a statement, a dial and an "in your own words" question. */
function convertToSevenSteps(fixture: CourseFixture): void {
  convertToStepsWithSummary(fixture);
  const [choice, statement, point, , dial, prediction, , ownWords] = fixture.section.steps!;
  const tablesStep = { id: 'tide-tables', text: 'Tables tell the tide.' };
  fixture.section.steps = [choice!, statement!, prediction!, point!, tablesStep, dial!, ownWords!];
  fixture.cards.at(-1)!.paragraph = 'two-harbours#why-wait';
}

const content = fixtureContent((fixture) => {
  convertToSevenSteps(fixture);
  fixture.section.extra = { title: 'The fine print', from: 'where-it-lands' };
});
const module = (await content.module('9.1'))!;
const section = module.sections[0]!;
const sectionReadEvent = { kind: 'sectionRead', section: section.id, module: '9.1' } as const;

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

const findExtraStepIndicator = (stepNumber: number) =>
  screen.findByRole('img', { name: `Optional step ${stepNumber} of 4` });

test('the main steps finish the section, and its wrap-up offers the extra steps, which lead back to the wrap-up', async () => {
  await openInNewHistoryEntry(services);
  await screen.findByRole('img', { name: 'Step 1 of 3' });
  await press('Go to step 3', 'South', 'Next');
  await gradeCards(services, 'Got it', 'Got it');
  await expect.poll(() => readLogLines(services)).toContain('sectionRead');
  const logBefore = await readLogLines(services);
  await press(/^The fine print\s+4 more steps$/);
  await findExtraStepIndicator(1);
  await press('Back', /^The fine print/, 'South', 'Next', 'Next', 'Show answer', 'Next');
  await findExtraStepIndicator(4);
  await press('Next');
  await screen.findByRole('button', { name: /^The fine print\s+played$/ });
  await expect
    .poll(() => readLogLines(services), { message: 'no place is saved among them' })
    .toEqual([
      ...logBefore,
      'step:where-it-lands true',
      'seen:tide-tables false',
      'seen:how-deep false',
      'seen:why-wait false',
    ]);
});

test('a step answered before it became extra counts as played, and the link opens the first unplayed step', async () => {
  const prompts = ['step:where-it-lands', 'why-wait'].map((name) => `two-harbours#${name}`);
  await appendTestEvents(
    services,
    ...prompts.map((prompt) => ({ kind: 'promptAnswered', prompt, choice: '1', isRight: true }) as const),
    sectionReadEvent,
  );
  await openInNewHistoryEntry(services, '#summary');
  await screen.findByRole('button', { name: /^The fine print\s+2 more steps$/ });
  await openInNewHistoryEntry(services, '#extra-steps');
  await findExtraStepIndicator(2);
});

test('a learner who stops at an extra step resumes there, and can go to the main steps', async () => {
  await appendTestEvents(services, sectionReadEvent);
  await openInNewHistoryEntry(services, '#extra-steps');
  await press('South', 'Next');
  await openInNewHistoryEntry(services);
  await findExtraStepIndicator(2);
  await press(/^Go to \d+ main steps$/);
  await findStepIndicator(1);
});

test('a section’s time and card count cover only its main steps', async () => {
  const loadSectionSummary = async (change: (fixture: CourseFixture) => void) =>
    (await fixtureContent(change).module('9.1'))!.summary.sections[0]!;
  const fullSummary = await loadSectionSummary(convertToSevenSteps);
  const shortSummary = await loadSectionSummary((fixture) => {
    convertToSevenSteps(fixture);
    fixture.section.steps!.length = 3;
  });
  expect(fullSummary.minutes).toBeGreaterThan(shortSummary.minutes);
  expect(module.summary.sections[0]).toMatchObject({
    steps: 3,
    minutes: shortSummary.minutes,
    cards: fullSummary.cards - 1,
  });
});

test('the one-page view, the printout and search include the extra steps with their answers', async () => {
  const allStepsPattern =
    /South knows.*Go deeper: The fine print.*South\. The route ends there.*Tables tell.*Mind the tide/s;
  await openInNewHistoryEntry(services, '#one-page');
  await waitFor(() => expect(screen.getByRole('article').textContent).toMatch(allStepsPattern));
  cleanup();
  render(<PrintedSection content={module} section={section} />);
  expect(document.body.textContent).toMatch(allStepsPattern);
  const entry = { kind: 'section', title: '', path: '/learn/9.1/two-harbours/', words: '', about: '' } as const;
  const [searchDocument] = buildSearchDocuments([entry], { sections: [section], concepts: [], cards: [] });
  expect(searchDocument?.passages.find(({ id }) => id === 'where-it-lands')?.text).toContain(
    'South. The route ends there',
  );
});
