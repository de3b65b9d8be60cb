/** Helpers for answering a case, by itself or in the exam. They take its text and its key from the course. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { CaseBank } from '#content/compiled.ts';
import type { CaseItem } from '#content/questions/case.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { APPROVAL, getCaseKey } from '#study/assessment/cases/case-answer.ts';
import { openApp } from '#tests/support/browser.ts';
import { readShippedContent } from './course.ts';
import { readStoredRows } from './database.ts';

/** A drawn case, and whether the test will answer it correctly. */
export interface PlannedCase {
  readonly item: CaseItem;
  readonly isCorrect: boolean;
}

/** A design with a flaw, so it has all four steps. */
export const FLAWED_CASE_ID = 'room-service-separate-books';

export const readCaseBank = (): CaseBank => readShippedContent('cases');

export function readCase(id: string): CaseItem {
  const item = readCaseBank().cases.find((candidate) => candidate.id === id);
  if (!item) throw new Error(`There is no case ${id}.`);
  return item;
}

/** Lists one design of each pair that Today asks for. */
export const listDailyCases = (): readonly CaseItem[] =>
  readCaseBank().cases.filter(({ id, twin, isExtra }) => id < twin.id && !isExtra);

/** Waits until the log has a case that was started outside the exam, and returns it. */
export async function readOpenCase(page: Page): Promise<CaseItem> {
  const readId = async () => (await readStoredRows(page, 'practice'))[0]?.openCase?.case;
  await expect.poll(readId).toBeDefined();
  return readCase((await readId())!);
}

/**
 * Opens the start page with only this case on offer, and no sections to read first. The test mustn't let a service
 * worker start, because it would serve all the cases.
 */
export async function offerSingleCase(page: Page, item: CaseItem, url = ''): Promise<void> {
  const bank: CaseBank = { ...readCaseBank(), cases: [{ ...item, lesson: [] }] };
  await page.route('**/content/cases-*.json', (route) => route.fulfill({ json: bank }));
  await openApp(page, `${url}questions/cases/`);
}

export const caseStep = (page: Page, step: 'read' | 'pick' | 'explain' | 'verdict' | 'fix'): Locator =>
  page.locator(`[data-case=${step}]`);

export const sentenceRadio = (page: Page, id: string): Locator => page.locator(`main input[value="${id}"]`);

export const getQuestionText = ({ question }: CaseItem): string =>
  readCaseBank().questions.find(({ id }) => id === question)!.text;

/** The question that the case practises. It appears once a sentence has been picked. */
export const questionRadio = (page: Page, item: CaseItem): Locator =>
  page.getByRole('radio', { name: getQuestionText(item), exact: true });

export const findFineSentence = (item: CaseItem): CaseItem['sentences'][number] =>
  item.sentences.find(({ id }) => id !== getCaseKey(item))!;

/** Waits until the focused element is described by this text from the course, which is announced after its own. */
export async function expectFocusDescribedBy(page: Page, markup: string): Promise<void> {
  // The screen makes some spaces non-breaking.
  const pattern = markupToPlainText(markup)
    .replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`)
    .replaceAll(/\s+/g, String.raw`\s+`);
  await expect(page.locator(':focus')).toHaveAccessibleDescription(new RegExp(pattern));
}

/** Waits until the design has the focus, and a screen reader would announce its title, requirements and facts. */
export async function expectDesign(page: Page, item: CaseItem): Promise<void> {
  for (const text of [item.title, item.requirements, item.facts]) await expectFocusDescribedBy(page, text);
}

/** Picks a sentence and a question, or approves the design, and continues to the step that submits the answer. */
export async function pickCaseAnswer(page: Page, { item, isCorrect }: PlannedCase): Promise<void> {
  await expectDesign(page, item);
  const choice = isCorrect ? getCaseKey(item) : findFineSentence(item).id;
  await sentenceRadio(page, choice).click();
  if (choice !== APPROVAL) await questionRadio(page, item).click();
  await page.getByRole('button', { name: 'Continue' }).click();
  await caseStep(page, 'explain').waitFor();
}

export async function submitCase(page: Page, answer: PlannedCase): Promise<void> {
  await pickCaseAnswer(page, answer);
  await page.getByRole('button', { name: /^Submit/ }).click();
}
