/** Checks that no lesson in the real course gives away an answer before the learner has responded. */
import { join } from 'node:path';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { loadParsedCourse } from '#build/content/compiled-content.ts';
import { compileFiles } from '#authoring/compile/compile.ts';
import type { DeeperContent, ModuleContent } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { getBlockProse } from '#content/lessons/blocks.ts';
import { getLessonBlocks, isArticle } from '#content/lessons/lesson.ts';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { Article } from '#view/screens/lesson/article/article.tsx';
import { StepView } from '#view/screens/lesson/step/step-view.tsx';
import { ServicesContext } from '#device/services/services.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';

const course = loadParsedCourse(join(import.meta.dirname, '../../../..'));
const files = compileFiles(course);
/** Each module twice: once with its core sections, and once with its deeper sections. */
const modules = course.modules.flatMap(({ module: { value } }) => {
  const core = files.get(`module-${value.id}`) as ModuleContent;
  return [core, { ...core, ...(files.get(`optional/deeper-${value.id}`) as DeeperContent) }];
});

/** Keeps only the letters, because citations, terms and emphasis insert elements into the text. */
const extractLetters = (text: string) => (markupToPlainText(text).match(/\p{L}+/gu) ?? []).join('');
/** Like `extractLetters`, but first removes superscripts, notes, tags and HTML entities. */
const extractHtmlLetters = (html: string) =>
  extractLetters(
    html
      .replace(/<sup.*?<\/sup>/gs, ' ')
      .replace(/<span[^>]* role="note".*?<\/span>/gs, ' ')
      .replace(/<[^>]+>/g, ' ')
      .replace(/&(amp|lt|gt|quot);/g, ' '),
  );

const navigation = { onNext: () => {}, onOnePage: () => {}, onBack: undefined, onSkipSection: undefined };
const bookmarks = { notes: [], isLoaded: true, isChoosing: false, setChoosing: () => {} };

const lessons = modules.flatMap((content) => content.sections.map((section) => ({ content, section })));
const articles = lessons.filter(({ section }) => isArticle(section));
const stepLessons = lessons.filter(({ section }) => !isArticle(section));

test.each(articles)(
  '$section.id shows all its text and anchors, but hides each run’s ending until it’s answered',
  (lesson) => {
    const services = fakeServices();
    const model = createLessonModel(services, lesson.content, lesson.section);
    const renderHtml = () =>
      renderToString(
        <ServicesContext.Provider value={services}>
          <Article {...lesson} {...{ model, bookmarks }} turnPage={() => {}} />
        </ServicesContext.Provider>,
      );
    const blocks = getLessonBlocks(lesson.section);
    const initialHtml = renderHtml();
    const initialLetters = extractHtmlLetters(initialHtml);
    for (const text of blocks.filter(({ kind }) => kind !== 'step').flatMap(getBlockProse)) {
      expect(initialLetters).toContain(extractLetters(text));
    }
    const anchors = [
      ...blocks.map(({ id }) => id),
      ...lesson.section.steps.flatMap(({ id, replaces = [] }) => [id, ...replaces]),
    ];
    // Each anchor must appear exactly once.
    expect(anchors.filter((id) => initialHtml.split(` id="${id}"`).length !== 2)).toEqual([]);
    const figures = blocks.filter((block) => block.kind === 'figure');
    expect(figures).not.toEqual([]);
    for (const { id, outcome, again, events, shownBefore } of figures) {
      const spoilers = [outcome, `ends with ${events.at(-1)?.text}`];
      const secondRunLabel = `${again?.title}. Timeline of`;
      expect(initialHtml).not.toContain(secondRunLabel);
      expect(initialHtml).toContain(`${shownBefore} of ${events.length} steps shown`);
      for (const spoiler of spoilers) expect(initialLetters).not.toContain(extractLetters(spoiler));
      model.showAnswer({ id });
      if (again) expect(renderHtml()).toContain(secondRunLabel);
      for (const spoiler of spoilers) expect(extractHtmlLetters(renderHtml())).toContain(extractLetters(spoiler));
    }
  },
);

test.each(stepLessons)(
  'each step of $section.id shows its explanation only after it’s answered',
  ({ content, section }) => {
    const model = createLessonModel(fakeServices(), content, section);
    for (const step of section.steps.filter(({ why }) => why)) {
      const renderLetters = () => extractHtmlLetters(renderToString(<StepView {...{ step, model, navigation }} />));
      const spoilers = [step.why, step.after?.meaning].flatMap((text) => (text ? extractLetters(text) : []));
      expect(renderLetters()).toContain(extractLetters(step.ask?.prompt ?? ''));
      for (const spoiler of spoilers) expect(renderLetters()).not.toContain(spoiler);
      model.answerStep(step, { choice: '0', isRight: false });
      for (const spoiler of spoilers) expect(renderLetters()).toContain(spoiler);
    }
  },
);
