import { getSectionBlocks } from '#content/lessons/blocks.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Module } from '#content/track.ts';
import { listModuleSections, type CourseModule } from './course.ts';
import { countAnswerKeys, describeAnswerKeyCount } from './lint/answer-key-counts.ts';
import { estimateReadingMinutes, estimateMinutesWithExercises, measureWorkload } from './reading-time.ts';

/** A table of the words and the two times of a module's core, how often “Both” is the key, and how its code was checked. */
export function formatModuleCounts(each: CourseModule): string {
  const module = each.module.value;
  const core = each.sections.map(({ value }) => value);
  const code = listModuleSections(each).flatMap(({ value }) =>
    getSectionBlocks(value).filter((block) => block.kind === 'code'),
  );
  const count = (how?: string) => code.filter(({ checked }) => checked?.how === how).length;
  return [
    line('', ['words', 'figures', 'questions', 'runs', 'actions', 'cards', 'reading', 'exercises']),
    ...core.map((section) => line(`  ${section.id}`, figuresOf([section], module))),
    line(`Core of ${module.id}`, figuresOf(core, module)),
    ...countAnswerKeys(each.items.map(({ value }) => value)).map(
      (keys) => `Check of ${module.id}: ${describeAnswerKeyCount(keys)}`,
    ),
    `Code blocks in ${module.id}: ${count('run')} run, ${count('read')} only read, ${count()} unchecked\n`,
  ].join('\n');
}

function figuresOf(sections: readonly Section[], module: Module): readonly (string | number)[] {
  const workload = measureWorkload(sections, module);
  const { runningWords, figureWords, questionWords, tasks, actions, cards } = workload;
  const times = [estimateReadingMinutes(workload), estimateMinutesWithExercises(workload)].map(
    (each) => `${each.toFixed(1)} min`,
  );
  return [runningWords, figureWords, questionWords, tasks, actions, cards, ...times];
}

const line = (name: string, cells: readonly (string | number)[]): string =>
  name.padEnd(32) + cells.map((cell) => String(cell).padStart(10)).join('');
