import { describe, expect, test } from 'vitest';
import { dedupeTwins } from '#study/assessment/twins.ts';
import { markResponse } from '#study/assessment/mark.ts';
import { findTrap } from '#study/assessment/kinds/numeric.ts';
import { allCards, allItems, allSections, listModuleSections } from '#authoring/course.ts';
import { allCodeBlockRuns } from '#authoring/field/blocks/all-block-runs.ts';
import { isLegacyRound } from '#authoring/legacy-formats/legacy-puzzles.ts';
import { formatIssue } from '#authoring/issue.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import { extractMeaningfulWords } from '#authoring/meaningful-words.ts';
import { isLegacyDigest } from '#authoring/release/digests.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { getSectionBlocks, getScreenBlocks, getBlockProse } from '#content/lessons/blocks.ts';
import { getStepTexts } from '#content/lessons/step-answers.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { getPinnedCourse } from '#tests/support/pinned-course.ts';
import { courseBrief } from './brief.ts';

const course = getPinnedCourse();

test('the known mistakes of numeric items explain their own numbers, and are never marked right', () => {
  const items = course.modules.flatMap((module) => module.items.map(({ value }) => value));
  for (const item of items.filter((each) => each.kind === 'numeric')) {
    for (const trap of item.traps) {
      expect(findTrap(item, trap.value), item.id).toBe(trap);
      expect(markResponse(item, { kind: 'numeric', value: trap.value }).isRight, item.id).toBe(false);
    }
  }
});

test('a missed question of a check brings back no card of a deeper section, which the learner may not have read', () => {
  for (const { items, cards, deeper } of course.modules) {
    const isDeeper = (paragraph: string) => deeper.some(({ value }) => paragraph.startsWith(`${value.id}#`));
    const deeperCards = cards.filter(({ value }) => isDeeper(value.paragraph)).map(({ value }) => value.id);
    expect(items.filter(({ value }) => deeperCards.includes(value.card)).map(({ value }) => value.id)).toEqual([]);
  }
});

describe('what this course promises beyond the content format', () => {
  const sections = course ? allSections(course).map(({ value }) => value) : [];
  const code = sections.flatMap((section) =>
    getSectionBlocks(section).flatMap((block) =>
      block.kind === 'code' ? [{ ...block, module: section.module, ref: `${section.id}#${block.id}` }] : [],
    ),
  );

  test('it gets no warning', () => expect(findAdvisoryWarnings(course).map(formatIssue)).toEqual([]));

  test.each([
    { id: '5.1', minutes: 35, deeper: 3, cards: 60 },
    { id: '5.2', minutes: 46, deeper: 8, cards: 90 },
    { id: '5.3', minutes: 39, deeper: 3, cards: 70 },
  ])('module $id warns above $minutes minutes, and has enough deeper sections, cards and questions', (planned) => {
    const { module, deeper, cards, items } = course.modules.find((each) => each.module.value.id === planned.id)!;
    expect(module.value.amounts?.minutesWithExercises?.most).toBe(planned.minutes);
    expect(deeper.length).toBeGreaterThanOrEqual(planned.deeper);
    expect(cards.length).toBeGreaterThanOrEqual(planned.cards);
    expect(dedupeTwins(items.map(({ value }) => value)).length).toBeGreaterThanOrEqual(30);
  });

  test.each(courseBrief.modules)(
    'module $id has four objectives, and the parts that a small module may leave out',
    ({ id }) => {
      const module = course.modules.find((each) => each.module.value.id === id)!.module.value;
      expect(module.objectives.length).toBeGreaterThanOrEqual(4);
      for (const part of ['covers', 'mistakes', 'didYouKnow', 'furtherReading', 'questions'] as const) {
        expect(module[part]?.length, part).toBeGreaterThan(0);
      }
    },
  );

  test('no dial reads like “1 servers up”', () => {
    const readings = sections
      .flatMap(({ steps = [] }) => steps.flatMap(({ ask }) => (ask?.kind === 'dial' ? ask : [])))
      .flatMap(({ positions, readings: names = [] }) =>
        positions.flatMap(({ values = [] }) => values.map((value, at) => `${value} ${names[at]}`)),
      );
    expect(readings).not.toEqual([]);
    expect(readings.filter((reading) => /^1 \w+s\b/.test(reading))).toEqual([]);
  });

  test('no puzzle has the format of the first release, which has fewer rules', () => {
    expect(course.puzzles.filter(({ value }) => value.rounds.some(isLegacyRound)).map(({ file }) => file)).toEqual([]);
  });

  test('only removed things have a digest of the old kind, which would let an edit pass with a warning', () => {
    const removed = new Set(course.tombstones.map(({ value }) => value.id));
    const unguarded = Object.entries(course.ledger.value).filter(
      ([id, { digest }]) => isLegacyDigest(digest) && !removed.has(id),
    );
    expect(unguarded).toEqual([]);
  });

  test.each(['5.1', '5.2'])('every code block of %s says whether it was run or read', (id) => {
    const own = code.filter(({ module }) => module === id);
    expect(own).not.toEqual([]);
    expect(own.filter(({ checked }) => checked === undefined).map(({ ref }) => ref)).toEqual([]);
  });

  test('the blocks that say that they were run are those that npm run field runs', () => {
    const run = code.filter(({ checked }) => checked?.how === 'run').map(({ ref }) => ref);
    expect(run.toSorted()).toEqual(allCodeBlockRuns.map(({ block }) => block).toSorted());
  });

  test('every section has a drawing and a takeaway, and every module tells its case in frames and warns of long paragraphs', () => {
    expect(sections.filter(({ drawing, takeaway }) => !drawing || !takeaway).map(({ id }) => id)).toEqual([]);
    for (const { module } of course.modules) {
      expect(module.value.openingCase?.frames).toBeDefined();
      expect(module.value.amounts?.wordsOfParagraph?.most).toBe(70);
    }
  });

  test('the title of a section has no word that only the right answer to its first question has', () => {
    const giveaways = sections.flatMap(({ title, guess, steps = [] }) => {
      const { text: facts = '', ask } = steps.find((step) => step.ask && listAskOptions(step.ask).length > 0) ?? {};
      const options = ask ? listAskOptions(ask) : (guess?.options ?? []);
      const prompt = `${facts} ${(ask ?? guess)?.prompt}`;
      expect(options, title).not.toEqual([]);
      const textsOf = (isRight: boolean) =>
        options.filter((option) => (option.isRight ?? false) === isRight).map(({ text }) => text);
      const right = extractMeaningfulWords(textsOf(true));
      const elsewhere = extractMeaningfulWords([prompt, ...textsOf(false)]);
      const words = [...extractMeaningfulWords([title])].filter((word) => right.has(word) && !elsewhere.has(word));
      return words.map((word) => `${title}: ${word}`);
    });
    expect(giveaways).toEqual([]);
  });

  test('a screen that refers to the opening case offers it again, and a later step retells it with its source', () => {
    const refers = /opening case|beginning of this module/;
    const screens = sections.flatMap((section) => section.screens);
    const referring = screens.filter((each) => refers.test(getScreenBlocks(each).flatMap(getBlockProse).join(' ')));
    const openers = course.modules.map(({ module }) => module.value.sections[0]);
    const steps = sections.filter(({ id }) => !openers.includes(id)).flatMap((section) => section.steps ?? []);
    expect(steps).not.toEqual([]);
    expect(steps.flatMap(getStepTexts).filter((text) => refers.test(text) && !text.includes('[@'))).toEqual([]);
    expect(referring.filter(({ recallsCase }) => !recallsCase).map(({ id }) => id)).toEqual([]);
  });

  test('cards and questions do not point at a text that is not in front of the learner', () => {
    const points = /\b(this|the) (section|lesson|opening case|text above)\b|\bour example\b/i;
    const asked = course ? [...allCards(course), ...allItems(course)].map(({ value }) => value) : [];
    expect(asked.filter(({ prompt }) => points.test(prompt)).map(({ id }) => id)).toEqual([]);
  });

  test('in 5.1, a section or an outage shows the fact of every card', () => {
    const module = course.modules.find((each) => each.module.value.id === '5.1');
    const sections = module ? listModuleSections(module).map(({ value }) => value.id) : [];
    const ids = [...sections, ...course.outages.map(({ value }) => `outage/${value.id}`)];
    expect(module?.cards.filter(({ value }) => !ids.includes(value.paragraph.split('#')[0] ?? ''))).toEqual([]);
  });

  test('only books that are recommended for further reading were not opened', () => {
    const books = course.track.value.books.map(({ source }) => source);
    const unopened = course.sources.filter(({ value }) => value.provenance === 'secondary');
    expect(unopened.map(({ value }) => value.id).filter((id) => !books.includes(id))).toEqual([]);
  });
});

/** Ignores letter case, the shape of apostrophes and a full stop at the end. */
const spoken = (text: string) => markupToPlainText(text).replaceAll("'", '’').replace(/\.$/, '').toLowerCase();

function expectWords(text: string, words: readonly string[]) {
  for (const each of words) expect(spoken(text)).toContain(spoken(each));
}

describe('the course contains everything that was fixed in advance', () => {
  const track = course.track.value;
  const modules = course.modules.map((each) => each.module.value);

  test('the track, its opening thought and its four difficulties', () => {
    expect(track).toMatchObject(courseBrief.track);
    expectWords(track.opening.join(' '), courseBrief.opening);
    expectWords(track.exactly.join(' '), courseBrief.exactly);
    expect(track.difficulties.map((each) => each.name)).toEqual(courseBrief.difficulties.map((each) => each.name));
    courseBrief.difficulties.forEach(({ keeps }, index) => expectWords(track.difficulties[index]?.text ?? '', keeps));
  });

  test('the learning path, and where it leads', () => {
    expect(track.path).toEqual({ ...courseBrief.path, note: expect.stringContaining('starts at 5.1') });
    const leadsTo = track.leadsTo.map(({ name, text, isOnPath }) => ({ name, text: spoken(text), isOnPath }));
    expect(leadsTo).toEqual(
      expect.arrayContaining(courseBrief.leadsTo.map((each) => ({ ...each, text: spoken(each.text) }))),
    );
  });

  test.each(courseBrief.modules)(
    'module $id, its minutes, topics and what it covers',
    ({ id, title, minutes, topics, covers }) => {
      const module = modules.find((each) => each.id === id);
      expect(module).toMatchObject({ title, minutes });
      expect(module?.topics.map((topic) => spoken(topic).replace(/^the (?!fundamental)/, ''))).toEqual(topics);
      expectWords(module?.covers.map((each) => each.name).join(' · ') ?? '', covers);
    },
  );

  test('the ten key concepts, each with its module and its meaning', () => {
    const keys = course.concepts.map((each) => each.value).filter((each) => each.isKey);
    const table = keys.map(({ name, module, meaning }) => [name, module, spoken(meaning)].join(' · '));
    expect(table).toEqual(
      expect.arrayContaining(
        courseBrief.keyConcepts.map(([name, module, meaning]) => [name, module, spoken(meaning)].join(' · ')),
      ),
    );
  });

  const questions = course.questions.map((each) => each.value);

  test('the six questions, each with the reason to ask it', () => {
    expect(questions.map((each) => spoken(each.text))).toEqual(courseBrief.questions.map(([text]) => spoken(text)));
    courseBrief.questions.forEach(([, why], index) => expectWords(questions[index]?.why ?? '', [why]));
  });

  test.each(questions)('“$text” has examples, traps, links and an answer in every worked example', (question) => {
    expect(question.examples.length).toBeGreaterThanOrEqual(2);
    for (const list of [question.traps, question.links, question.concepts]) expect(list).not.toEqual([]);
    for (const { value } of course.workedExamples) {
      expect(
        value.answers.map((each) => each.question),
        value.id,
      ).toContain(question.id);
    }
  });

  test.each(questions)('“$text” is quoted in the prompt or the answer of a card', ({ text }) => {
    const sides = allCards(course).map(({ value }) => spoken(`${value.prompt} ${value.answer}`));
    expect(sides.some((side) => side.includes(spoken(text.replace('?', ''))))).toBe(true);
  });

  test('no count of the questions is shown beside their table, so that an author can add one', () => {
    const closing = allSections(course).find(({ value }) => value.id === track.closingSection)?.value;
    for (const text of [track.questionsIntro, closing?.title, closing?.takeaway]) {
      expect(text).not.toMatch(/\b(six|6)\b/i);
    }
  });

  test('the books and papers, by title and author', () => {
    const described = (reading: readonly { source: string; text: string }[]) =>
      reading.map(({ source, text }) => {
        const found = course.sources.find((each) => each.value.id === source)?.value;
        return [found?.title, found?.author, found?.year, text].join(' · ');
      });
    const books = described(track.books);
    const papers = described(track.papers);
    const isIn = (list: readonly string[]) => (words: readonly string[]) =>
      list.some((text) => words.every((word) => spoken(text).includes(spoken(word))));
    expect(courseBrief.books.filter(isIn(books))).toEqual(courseBrief.books);
    expect(courseBrief.papers.filter(isIn(papers))).toEqual(courseBrief.papers);
  });

  test('the recap of the series and the closing quote', () => {
    expect(track.recap.map(({ name, text }) => [name, spoken(text)])).toEqual(courseBrief.recap);
    expect([spoken(track.quote!.text), track.quote!.by]).toEqual([
      spoken(courseBrief.quote.text),
      courseBrief.quote.by,
    ]);
  });

  describe('the puzzles', () => {
    const puzzles = course.puzzles.map((each) => each.value);
    const rounds = puzzles.flatMap((puzzle) => puzzle.rounds);

    test('there are at least twenty-eight, numbered without gaps, each with at least two rounds', () => {
      expect(puzzles.length).toBeGreaterThanOrEqual(28);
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
