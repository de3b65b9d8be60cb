import { describe, expect, test } from 'vitest';
import { dedupeTwins } from '#study/assessment/twins.ts';
import { markResponse } from '#study/assessment/mark.ts';
import { findTrap } from '#study/assessment/kinds/numeric.ts';
import { allCards, allItems, allSections, listModuleSections } from '#authoring/course.ts';
import { allCodeBlockRuns } from '#authoring/real-servers/blocks/all-block-runs.ts';
import { formatIssue } from '#authoring/issue.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import { extractMeaningfulWords } from '#authoring/meaningful-words.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { getSectionBlocks, getScreenBlocks, getBlockProse } from '#content/lessons/blocks.ts';
import { getStepTexts } from '#content/lessons/step-answers.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { getPinnedCourse } from '#tests/support/pinned-course.ts';
import { courseBrief } from './brief.ts';

const course = getPinnedCourse();

test('each trap of a numeric item is found by its own value and is never marked correct', () => {
  const items = course.modules.flatMap((module) => module.items.map(({ value }) => value));
  for (const item of items.filter((candidate) => candidate.kind === 'numeric')) {
    for (const trap of item.traps) {
      expect(findTrap(item, trap.value), item.id).toBe(trap);
      expect(markResponse(item, { kind: 'numeric', value: trap.value }).isRight, item.id).toBe(false);
    }
  }
});

test('a missed check question never brings back a card from a deeper section, which the learner may not have read', () => {
  for (const { items, cards, deeper } of course.modules) {
    const isInDeeperSection = (paragraph: string) => deeper.some(({ value }) => paragraph.startsWith(`${value.id}#`));
    const deeperCardIds = cards.filter(({ value }) => isInDeeperSection(value.paragraph)).map(({ value }) => value.id);
    expect(items.filter(({ value }) => deeperCardIds.includes(value.card)).map(({ value }) => value.id)).toEqual([]);
  }
});

describe('this course’s own rules, beyond the content format', () => {
  const sections = course ? allSections(course).map(({ value }) => value) : [];
  const codeBlocks = sections.flatMap((section) =>
    getSectionBlocks(section).flatMap((block) =>
      block.kind === 'code' ? [{ ...block, module: section.module, ref: `${section.id}#${block.id}` }] : [],
    ),
  );

  test('the course has no warnings', () => expect(findAdvisoryWarnings(course).map(formatIssue)).toEqual([]));

  test.each([
    { id: '5.1', minutes: 35, deeper: 3, cards: 60 },
    { id: '5.2', minutes: 46, deeper: 8, cards: 90 },
    { id: '5.3', minutes: 39, deeper: 3, cards: 70 },
  ])('module $id warns above $minutes minutes, and has enough deeper sections, cards and questions', (plan) => {
    const { module, deeper, cards, items } = course.modules.find((candidate) => candidate.module.value.id === plan.id)!;
    expect(module.value.amounts?.minutesWithExercises?.most).toBe(plan.minutes);
    expect(deeper.length).toBeGreaterThanOrEqual(plan.deeper);
    expect(cards.length).toBeGreaterThanOrEqual(plan.cards);
    expect(dedupeTwins(items.map(({ value }) => value)).length).toBeGreaterThanOrEqual(30);
  });

  test.each(courseBrief.modules)(
    'module $id has at least four objectives, and the fields that a small module may omit',
    ({ id }) => {
      const module = course.modules.find((candidate) => candidate.module.value.id === id)!.module.value;
      expect(module.objectives.length).toBeGreaterThanOrEqual(4);
      for (const field of ['covers', 'mistakes', 'didYouKnow', 'furtherReading', 'questions'] as const) {
        expect(module[field]?.length, field).toBeGreaterThan(0);
      }
    },
  );

  test('no dial reads like “1 servers up”', () => {
    const readings = sections
      .flatMap(({ steps = [] }) => steps.flatMap(({ ask }) => (ask?.kind === 'dial' ? ask : [])))
      .flatMap(({ positions, readings: readingNames = [] }) =>
        positions.flatMap(({ values = [] }) => values.map((value, index) => `${value} ${readingNames[index]}`)),
      );
    expect(readings).not.toEqual([]);
    expect(readings.filter((reading) => /^1 \w+s\b/.test(reading))).toEqual([]);
  });

  test.each(['5.1', '5.2'])(
    'every code block in module %s says whether it was checked by running or by reading',
    (id) => {
      const moduleBlocks = codeBlocks.filter(({ module }) => module === id);
      expect(moduleBlocks).not.toEqual([]);
      expect(moduleBlocks.filter(({ checked }) => checked === undefined).map(({ ref }) => ref)).toEqual([]);
    },
  );

  test('the blocks that claim to have been run are exactly those that npm run field runs', () => {
    const executedRefs = codeBlocks.filter(({ checked }) => checked?.how === 'run').map(({ ref }) => ref);
    expect(executedRefs.toSorted()).toEqual(allCodeBlockRuns.map(({ block }) => block).toSorted());
  });

  test('every section has a drawing and a takeaway, and every module has an opening case in frames and a paragraph limit', () => {
    expect(sections.filter(({ drawing, takeaway }) => !drawing || !takeaway).map(({ id }) => id)).toEqual([]);
    for (const { module } of course.modules) {
      expect(module.value.openingCase?.frames).toBeDefined();
      expect(module.value.amounts?.wordsOfParagraph?.most).toBe(70);
    }
  });

  test('a section’s title has no word that gives away the answer to its first question', () => {
    // Find the words that a title shares with a correct option, but not with the question or any wrong option.
    const giveaways = sections.flatMap(({ title, guess, steps = [] }) => {
      const { text: facts = '', ask } = steps.find((step) => step.ask && listAskOptions(step.ask).length > 0) ?? {};
      const options = ask ? listAskOptions(ask) : (guess?.options ?? []);
      const prompt = `${facts} ${(ask ?? guess)?.prompt}`;
      expect(options, title).not.toEqual([]);
      const getOptionTexts = (isRight: boolean) =>
        options.filter((option) => (option.isRight ?? false) === isRight).map(({ text }) => text);
      const correctOptionWords = extractMeaningfulWords(getOptionTexts(true));
      const otherWords = extractMeaningfulWords([prompt, ...getOptionTexts(false)]);
      const giveawayWords = [...extractMeaningfulWords([title])].filter(
        (word) => correctOptionWords.has(word) && !otherWords.has(word),
      );
      return giveawayWords.map((word) => `${title}: ${word}`);
    });
    expect(giveaways).toEqual([]);
  });

  test('a screen that refers to the opening case offers it again, and a later step that refers to it cites its source', () => {
    const caseReferencePattern = /opening case|beginning of this module/;
    const screens = sections.flatMap((section) => section.screens);
    const referringScreens = screens.filter((screen) =>
      caseReferencePattern.test(getScreenBlocks(screen).flatMap(getBlockProse).join(' ')),
    );
    const firstSectionIds = course.modules.map(({ module }) => module.value.sections[0]);
    const steps = sections.filter(({ id }) => !firstSectionIds.includes(id)).flatMap((section) => section.steps ?? []);
    expect(steps).not.toEqual([]);
    expect(
      steps.flatMap(getStepTexts).filter((text) => caseReferencePattern.test(text) && !text.includes('[@')),
    ).toEqual([]);
    expect(referringScreens.filter(({ recallsCase }) => !recallsCase).map(({ id }) => id)).toEqual([]);
  });

  test('cards and questions don’t refer to text that the learner can’t see', () => {
    const textReferencePattern = /\b(this|the) (section|lesson|opening case|text above)\b|\bour example\b/i;
    const cardsAndItems = course ? [...allCards(course), ...allItems(course)].map(({ value }) => value) : [];
    expect(cardsAndItems.filter(({ prompt }) => textReferencePattern.test(prompt)).map(({ id }) => id)).toEqual([]);
  });

  test('every card in module 5.1 is taught by a section or an outage', () => {
    const module = course.modules.find((candidate) => candidate.module.value.id === '5.1');
    const sectionIds = module ? listModuleSections(module).map(({ value }) => value.id) : [];
    const pageIds = [...sectionIds, ...course.outages.map(({ value }) => `outage/${value.id}`)];
    expect(module?.cards.filter(({ value }) => !pageIds.includes(value.paragraph.split('#')[0] ?? ''))).toEqual([]);
  });

  test('the only secondary sources are books recommended for further reading', () => {
    const bookIds = course.track.value.books.map(({ source }) => source);
    const secondarySources = course.sources.filter(({ value }) => value.provenance === 'secondary');
    expect(secondarySources.map(({ value }) => value.id).filter((id) => !bookIds.includes(id))).toEqual([]);
  });
});

/** Strips markup, and removes differences in case, apostrophe style and a final full stop. */
const normalise = (text: string) => markupToPlainText(text).replaceAll("'", '’').replace(/\.$/, '').toLowerCase();

function expectPhrases(text: string, phrases: readonly string[]) {
  for (const phrase of phrases) expect(normalise(text)).toContain(normalise(phrase));
}

describe('the course meets its brief', () => {
  const track = course.track.value;
  const modules = course.modules.map((entry) => entry.module.value);

  test('it has the track’s title, opening and four difficulties', () => {
    expect(track).toMatchObject(courseBrief.track);
    expectPhrases(track.opening.join(' '), courseBrief.opening);
    expectPhrases(track.exactly.join(' '), courseBrief.exactly);
    expect(track.difficulties.map((difficulty) => difficulty.name)).toEqual(
      courseBrief.difficulties.map((difficulty) => difficulty.name),
    );
    courseBrief.difficulties.forEach(({ requiredPhrases }, index) =>
      expectPhrases(track.difficulties[index]?.text ?? '', requiredPhrases),
    );
  });

  test('it has the learning path and the tracks that it leads to', () => {
    expect(track.path).toEqual({ ...courseBrief.path, note: expect.stringContaining('starts at 5.1') });
    const leadsTo = track.leadsTo.map(({ name, text, isOnPath }) => ({ name, text: normalise(text), isOnPath }));
    expect(leadsTo).toEqual(
      expect.arrayContaining(
        courseBrief.leadsTo.map((nextTrack) => ({ ...nextTrack, text: normalise(nextTrack.text) })),
      ),
    );
  });

  test.each(courseBrief.modules)(
    'module $id has its planned title, minutes, topics and coverage',
    ({ id, title, minutes, topics, covers }) => {
      const module = modules.find((candidate) => candidate.id === id);
      expect(module).toMatchObject({ title, minutes });
      expect(module?.topics.map((topic) => normalise(topic).replace(/^the (?!fundamental)/, ''))).toEqual(topics);
      expectPhrases(module?.covers.map((subject) => subject.name).join(' · ') ?? '', covers);
    },
  );

  test('it has the ten key concepts, each with its module and meaning', () => {
    const keyConcepts = course.concepts.map((concept) => concept.value).filter((concept) => concept.isKey);
    const rows = keyConcepts.map(({ name, module, meaning }) => [name, module, normalise(meaning)].join(' · '));
    expect(rows).toEqual(
      expect.arrayContaining(
        courseBrief.keyConcepts.map(([name, module, meaning]) => [name, module, normalise(meaning)].join(' · ')),
      ),
    );
  });

  const questions = course.questions.map((question) => question.value);

  test('it has the six questions, each with the reason to ask it', () => {
    expect(questions.map((question) => normalise(question.text))).toEqual(
      courseBrief.questions.map(([text]) => normalise(text)),
    );
    courseBrief.questions.forEach(([, why], index) => expectPhrases(questions[index]?.why ?? '', [why]));
  });

  test.each(questions)('“$text” has examples, traps, links and an answer in every worked example', (question) => {
    expect(question.examples.length).toBeGreaterThanOrEqual(2);
    for (const list of [question.traps, question.links, question.concepts]) expect(list).not.toEqual([]);
    for (const { value } of course.workedExamples) {
      expect(
        value.answers.map((answer) => answer.question),
        value.id,
      ).toContain(question.id);
    }
  });

  test.each(questions)('“$text” is quoted in the prompt or the answer of a card', ({ text }) => {
    const sides = allCards(course).map(({ value }) => normalise(`${value.prompt} ${value.answer}`));
    expect(sides.some((side) => side.includes(normalise(text.replace('?', ''))))).toBe(true);
  });

  test('the text around the questions table doesn’t say how many there are, so that an author can add one', () => {
    const closingSection = allSections(course).find(({ value }) => value.id === track.closingSection)?.value;
    for (const text of [track.questionsIntro, closingSection?.title, closingSection?.takeaway]) {
      expect(text).not.toMatch(/\b(six|6)\b/i);
    }
  });

  test('it lists the books and papers by title and author', () => {
    const describeReadingList = (readingList: readonly { source: string; text: string }[]) =>
      readingList.map(({ source, text }) => {
        const details = course.sources.find((candidate) => candidate.value.id === source)?.value;
        return [details?.title, details?.author, details?.year, text].join(' · ');
      });
    const books = describeReadingList(track.books);
    const papers = describeReadingList(track.papers);
    const isListedIn = (descriptions: readonly string[]) => (phrases: readonly string[]) =>
      descriptions.some((text) => phrases.every((phrase) => normalise(text).includes(normalise(phrase))));
    expect(courseBrief.books.filter(isListedIn(books))).toEqual(courseBrief.books);
    expect(courseBrief.papers.filter(isListedIn(papers))).toEqual(courseBrief.papers);
  });

  test('it has the series recap and the closing quote', () => {
    expect(track.recap.map(({ name, text }) => [name, normalise(text)])).toEqual(courseBrief.recap);
    expect([normalise(track.quote!.text), track.quote!.by]).toEqual([
      normalise(courseBrief.quote.text),
      courseBrief.quote.by,
    ]);
  });

  describe('the puzzles', () => {
    const puzzles = course.puzzles.map((puzzle) => puzzle.value);
    const rounds = puzzles.flatMap((puzzle) => puzzle.rounds);

    test('there are at least twenty-eight, numbered without gaps, each with at least two rounds', () => {
      expect(puzzles.length).toBeGreaterThanOrEqual(30);
      expect(puzzles.map(({ number }) => number)).toEqual(puzzles.map((_, index) => index + 1));
      expect(puzzles.filter((puzzle) => puzzle.rounds.length < 2).map(({ id }) => id)).toEqual([]);
    });

    test('each module has at least seven', () => {
      for (const { id } of modules) {
        expect(puzzles.filter(({ module }) => module === id).length, id).toBeGreaterThanOrEqual(7);
      }
    });

    test('at least ten rounds are impossible', () => {
      expect(rounds.filter(({ truth }) => truth?.kind === 'impossible').length).toBeGreaterThanOrEqual(10);
    });
  });
});
