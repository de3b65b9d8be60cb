import { getSectionBlocks } from '#content/lessons/blocks.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Module } from '#content/track.ts';
import { listModuleSections, type CourseModule } from './course.ts';
import { countAnswerKeys, describeAnswerKeyCount } from './lint/answer-key-counts.ts';
import { estimateReadingMinutes, estimateMinutesWithExercises, measureWorkload } from './reading-time.ts';

/**
 * Formats a table of the word counts and time estimates for a module's core sections. Below it come how often “Both” is
 * the correct answer, and how the module's code blocks were checked.
 */
export function formatModuleCounts(courseModule: CourseModule): string {
  const module = courseModule.module.value;
  const coreSections = courseModule.sections.map(({ value }) => value);
  const codeBlocks = listModuleSections(courseModule).flatMap(({ value }) =>
    getSectionBlocks(value).filter((block) => block.kind === 'code'),
  );
  // Without an argument, this counts the blocks that haven't been checked.
  const countCheckedAs = (how?: string) => codeBlocks.filter(({ checked }) => checked?.how === how).length;
  return [
    formatRow('', ['words', 'figures', 'questions', 'runs', 'actions', 'cards', 'reading', 'exercises']),
    ...coreSections.map((section) => formatRow(`  ${section.id}`, buildCountCells([section], module))),
    formatRow(`Core of ${module.id}`, buildCountCells(coreSections, module)),
    ...countAnswerKeys(courseModule.items.map(({ value }) => value)).map(
      (keyCount) => `Check of ${module.id}: ${describeAnswerKeyCount(keyCount)}`,
    ),
    `Code blocks in ${module.id}: ${countCheckedAs('run')} run, ${countCheckedAs('read')} only read, ${countCheckedAs()} unchecked\n`,
  ].join('\n');
}

function buildCountCells(sections: readonly Section[], module: Module): readonly (string | number)[] {
  const workload = measureWorkload(sections, module);
  const { bodyWordCount, figureWordCount, questionWordCount, taskCount, actionCount, cardCount } = workload;
  const times = [estimateReadingMinutes(workload), estimateMinutesWithExercises(workload)].map(
    (minutes) => `${minutes.toFixed(1)} min`,
  );
  return [bodyWordCount, figureWordCount, questionWordCount, taskCount, actionCount, cardCount, ...times];
}

const formatRow = (name: string, cells: readonly (string | number)[]): string =>
  name.padEnd(32) + cells.map((cell) => String(cell).padStart(10)).join('');
