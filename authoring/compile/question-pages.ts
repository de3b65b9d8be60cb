import type { QuestionPages, QuestionSummary } from '#content/compiled.ts';
import { allSections, type Course } from '../course.ts';
import { trapWithId } from '#authoring/legacy-formats/normalise-trap.ts';
import { paragraphsOf } from '../paragraphs.ts';
import { modelSummaries } from './design-pages.ts';
import { outageSummaries } from './outage-pages.ts';
import { citedBy, meaningsIn, pick, written } from './extract.ts';

export function questionPages(course: Course): QuestionPages {
  const questions = course.questions.map((each) => ({ ...written(each), traps: each.value.traps.map(trapWithId) }));
  const titles = new Map([...paragraphsOf(course).values()].map((paragraph) => [paragraph.ref, paragraph.title]));
  for (const { value } of allSections(course)) titles.set(value.id, value.title);
  for (const { value } of course.concepts) titles.set(value.id, value.name);
  const linked = new Set(
    questions.flatMap((question) => [...question.links.map((link) => link.to), ...question.concepts, question.section]),
  );
  const workedExamples = course.workedExamples.map(written);
  const intro = course.track.value.questionsIntro ?? 'Questions to ask about your own work.';
  return {
    intro,
    questions,
    workedExamples,
    offersReviews: offersReviews(course),
    models: modelSummaries(course),
    incidents: outageSummaries(course).length,
    meanings: meaningsIn([intro, workedExamples], course),
    titles: Object.fromEntries([...titles].filter(([to]) => linked.has(to))),
    sources: citedBy([intro, questions, workedExamples], course),
  };
}

/** A table of questions can be about anything, so only design models or worked examples show that there are systems to review. */
export const offersReviews = ({ questions, designs, workedExamples }: Course): boolean =>
  questions.length > 0 && designs.length + workedExamples.length > 0;

export const questionSummaries = ({ questions }: Course): readonly QuestionSummary[] =>
  questions.map(({ value }) => pick(value, 'id', 'text', 'why', 'section'));
