/** A saved place is the number of a screen, and a note, a bookmark or a link names a block. */
import { describe, expect, test } from 'vitest';
import type { ModuleContent } from '#content/compiled.ts';
import { getLessonBlocks, findStepByBlockId, type Lesson } from '#content/lessons/lesson.ts';
import { hasStepVerdict, findStepById } from '#content/lessons/step-answers.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { PromptRow, SectionRow } from '#study/progress/projections/rows.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { getStepPromptKey } from '#view/screens/lesson/lesson-answers.ts';
import { openSection } from '#view/screens/lesson/lesson-opening.ts';
import {
  findHalfToResume,
  needsOnePageView,
  findMovedBlockPath,
  migrateSplitSectionRows,
} from '#view/screens/lesson/lesson-positions.ts';
import { createInitialLessonState, type LessonPosition } from '#view/screens/lesson/lesson-state.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { getPinnedFiles } from '#tests/support/pinned-course.ts';
import { allLinks, linesOf, sample } from './samples.ts';

const files = getPinnedFiles();
const content = {
  module: async (id: string) => files.get(`module-${id}`),
  deeper: async (id: string) => files.get(`optional/deeper-${id}`),
} as ContentService;

function sectionsOf(module: string): readonly Lesson[] {
  return [`module-${module}`, `optional/deeper-${module}`].flatMap(
    (name) => (files.get(name) as ModuleContent).sections,
  );
}

function sectionAt(path: string): Lesson {
  const [module = '', id] = path.split('/');
  return sectionsOf(module).find((each) => each.id === id)!;
}

const screensOf = (release: string) =>
  linesOf(sample(`screens-${release}.txt`)).map((line) => {
    const [path = '', saved, id = '', ...written] = line.split(' ');
    const blocks = written.map((block) => block.replace('*', ''));
    const ownWords = blocks.filter((block) => written.includes(`${block}*`));
    return { path, saved: Number(saved), id, blocks, ownWords, section: sectionAt(path) };
  });

const rowOf = ({ id, module }: Lesson, place: Pick<SectionRow, 'screen' | 'step' | 'stepIndex'>): SectionRow => ({
  ...{ section: id, module, isRead: false, lastAt: 0 },
  ...place,
});

const resumed = (
  section: Lesson,
  sections: readonly SectionRow[],
  prompts: readonly PromptRow[] = [],
): LessonPosition => openSection(createInitialLessonState(section), '', { sections, prompts })[0].at;

const leadsSomewhere = async (section: Lesson, id: string): Promise<boolean> =>
  findStepByBlockId(section, id) !== undefined ||
  needsOnePageView(section, id) ||
  (await findMovedBlockPath(content, section, id)) !== null;

describe.each(['3c1a735d', '37c2a1b7'])('of %s,', (release) => {
  const screens = screensOf(release);
  /** An inserted screen shares the number of the one before it. */
  const places = screens
    .filter(({ path, saved }, index) => screens.findIndex((it) => it.path === path && it.saved === saved) === index)
    .filter(({ saved }) => saved > 0);

  test('a screen that a text still has is opened by its number, and saved under it again', () => {
    const kept = places.filter(({ section, id }) => section.steps.some((step) => step.page && step.id === id));
    expect(kept.length).toBeGreaterThan(50);
    for (const { path, saved, id, section } of kept) {
      const step = section.steps[Number(resumed(section, [rowOf(section, { screen: saved })]))];
      expect.soft(step, path).toMatchObject({ id, screen: saved });
    }
  });

  test('the cards keep their number, in both directions', () => {
    for (const { path, section } of places.filter(({ saved }) => saved === 1)) {
      const screen = Math.max(...screens.filter((other) => other.path === path).map(({ saved }) => saved)) + 1;
      expect
        .soft([resumed(section, [rowOf(section, { screen })]), section.cardsScreen], path)
        .toEqual(['cards', screen]);
    }
  });

  test('every block leads to a step or "At work" of its section, or to exactly one other section', async () => {
    const lost: string[] = [];
    for (const { blocks, section } of screens) {
      for (const id of blocks) if (!(await leadsSomewhere(section, id))) lost.push(`${section.id}#${id}`);
    }
    expect(lost).toEqual([]);
  });
});

test('the steps that are saved as a screen of 37c2a1b7, whose text they replace, do not stand only for other screens', () => {
  const screens = screensOf('37c2a1b7');
  const strays = screens.filter(({ path, saved, section }) => {
    const steps = section.steps.filter(({ screen, page }) => !page && screen === saved);
    const stoodFor = screens.filter((it) => it.path === path && it.blocks.some((id) => findStepById(steps, id)));
    return saved > 0 && stoodFor.length > 0 && stoodFor.every((it) => it.saved !== saved);
  });
  expect(strays.map(({ path, saved }) => `${path} ${saved}`)).toEqual([]);
});

test('the six questions in one’s own words keep the ids under which the typed answers are stored', () => {
  const asked = screensOf('37c2a1b7').flatMap(({ section, ownWords }) => ownWords.map((id) => ({ section, id })));
  expect(asked).toHaveLength(6);
  for (const { section, id } of asked) {
    // The second half of a section stores its answers under the id of the first.
    const halves = [section, ...sectionsOf(section.module).filter(({ splitFrom }) => splitFrom === section.id)];
    expect
      .soft(halves.flatMap(getLessonBlocks).find((block) => block.id === id)?.kind, `${section.id}#${id}`)
      .toBe('own-words');
  }
});

test('the backup of 37c2a1b7, which is half-way through a section, resumes at a step of the same screen', () => {
  const log = linesOf(sample('backup-37c2a1b7.jsonl')).map((line) => JSON.parse(line) as LogEvent);
  const row = replayLog(log.slice(1), fsrs).get('section:slow-or-dead') as SectionRow;
  expect(row).toMatchObject({ screen: 3, isRead: false });
  const { blocks, section } = screensOf('37c2a1b7').find((it) => it.section.id === row.section && it.saved === 3)!;
  expect(blocks.map((id) => findStepByBlockId(section, id))).toContain(section.steps[Number(resumed(section, [row]))]);
});

describe.each(['ac334263', '25a6339a', '46c97dbb', 'ca97bc10', '5a639497', '7d2b3e56', 'c0e35a39', '9f7f3759'])(
  'of %s,',
  (release) => {
    const steps = linesOf(sample(`steps-${release}.txt`)).map((line) => {
      const [path = '', screen, id = ''] = line.split(' ');
      return { path, screen: Number(screen), id, section: sectionAt(path) };
    });

    test('a link to any step leads to its section, or to exactly one other', async () => {
      const lost: string[] = [];
      for (const { section, id } of steps) if (!(await leadsSomewhere(section, id))) lost.push(`${section.id}#${id}`);
      expect(lost).toEqual([]);
    });

    test('a learner at any step misses no main step that they had not reached, and goes back no further than that', () => {
      expect(steps.length).toBeGreaterThan(150);
      const missed: string[] = [];
      const repeated: string[] = [];
      for (const { path, screen, id, section } of steps) {
        const order = steps.filter((each) => each.path === path).map((each) => each.id);
        const stepIndex = order.indexOf(id);
        const rows = [rowOf(section, { screen, step: id, stepIndex })];
        const answered = order.slice(0, stepIndex);
        const { sections } = files.get(`module-${section.module}`) as ModuleContent;
        const prompts = answered.map((step) => ({
          prompt: getStepPromptKey(section, { id: step }),
          choice: '',
          isRight: true,
        }));
        // A second half that does not take the place over is read from its start.
        for (const half of [section, findHalfToResume(section, sections, rows) ?? []].flat()) {
          const at = resumed(half, migrateSplitSectionRows(half, sections, rows), prompts);
          const main = half.steps.slice(0, half.mainSteps);
          const passed = main.slice(0, at === 'cards' ? undefined : Number(at));
          // A board that has taken the place of a choice teaches nothing new to whoever has answered that choice.
          const untaught = passed.filter(
            ({ ask, replaces }) => ask?.kind !== 'move' || !replaces?.some((old) => answered.includes(old)),
          );
          for (const step of untaught.filter((each) => order.indexOf(each.id) >= stepIndex)) {
            missed.push(`${path} at ${id}: ${step.id}`);
          }
          const open = main[Number(at)];
          const isBeforeSaved = open && main.slice(Number(at) + 1).some((step) => step.id === id);
          if (isBeforeSaved && hasStepVerdict(open) && answered.includes(open.id)) {
            repeated.push(`${path} at ${id}: ${open.id}`);
          }
        }
      }
      expect({ missed, repeated }).toEqual({ missed: [], repeated: [] });
    });
  },
);

describe('in the section on locks, which has gained a last main step since 5a639497,', () => {
  const section = sectionAt('5.2/locks-that-expire');
  const released = [
    ['why-it-must-end', 0],
    ['nobody-broke-a-rule', 2],
    ['number-each-lock', 3],
    ['expired-but-highest', 3],
    ['token-with-the-read', 3],
    ['efficiency-or-correctness', 4],
  ] as const;
  const cardsScreen = 5;

  test.each(released)('a learner at %s resumes there, with the new step still ahead', (step, screen) => {
    const stepIndex = released.findIndex(([id]) => id === step);
    const at = resumed(section, [rowOf(section, { screen, step, stepIndex })]);
    const ahead = section.steps.slice(Number(at), section.mainSteps).map(({ id }) => id);
    expect(ahead).toEqual([...released.slice(stepIndex).map(([id]) => id), 'valid-token-second-refund']);
  });

  test('a learner at the cards stays there, and is asked nothing that only the new step teaches', () => {
    expect(resumed(section, [rowOf(section, { screen: cardsScreen })])).toBe('cards');
    expect(section.recall).not.toContain('token-does-not-replace-a-key');
  });

  test('a learner who has finished it stays finished', () => {
    const sections = [{ ...rowOf(section, { screen: cardsScreen }), isRead: true }];
    const [opened] = openSection(createInitialLessonState(section), '', { sections, prompts: [] });
    expect(opened).toMatchObject({ isRead: true, savedAt: null });
  });
});

test.each(allLinks.filter((link) => /^\/learn\/.*#(?!one-page$|summary$|extra-steps$|source-)/.test(link)))(
  'the link %s leads to a step of its section, or to exactly one other section',
  async (link) => {
    const [, path = '', id = ''] = /^\/learn\/(.+)\/#(.+)$/.exec(link) ?? [];
    expect(await leadsSomewhere(sectionAt(path), id)).toBe(true);
  },
);

test.each(allLinks.filter((link) => link.includes('/#source-')))(
  'the link %s leads to a source that its section cites',
  (link) => {
    const [, path = '', id = ''] = /^\/learn\/(.+)\/#source-(.+)$/.exec(link) ?? [];
    expect(JSON.stringify(sectionAt(path))).toContain(`[@${id}]`);
  },
);
