import { blocksOf } from '#content/lessons/blocks.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Module } from '#content/track.ts';
import { sectionsOf, type CourseModule } from './course.ts';
import { keyCountsOf, keyCountWords } from './lint/answer-key-counts.ts';
import { minutesOfReading, minutesWithExercises, workloadOf } from './reading-time.ts';

/** A table of the words and the two times of a module's core, how often “Both” is the key, and how its code was checked. */
export function countsOf(each: CourseModule): string {
  const module = each.module.value;
  const core = each.sections.map(({ value }) => value);
  const code = sectionsOf(each).flatMap(({ value }) => blocksOf(value).filter((block) => block.kind === 'code'));
  const count = (how?: string) => code.filter(({ checked }) => checked?.how === how).length;
  return [
    line('', ['words', 'figures', 'questions', 'runs', 'actions', 'cards', 'reading', 'exercises']),
    ...core.map((section) => line(`  ${section.id}`, figuresOf([section], module))),
    line(`Core of ${module.id}`, figuresOf(core, module)),
    ...keyCountsOf(each.items.map(({ value }) => value)).map((keys) => `Check of ${module.id}: ${keyCountWords(keys)}`),
    `Code blocks in ${module.id}: ${count('run')} run, ${count('read')} only read, ${count()} unchecked\n`,
  ].join('\n');
}

function figuresOf(sections: readonly Section[], module: Module): readonly (string | number)[] {
  const workload = workloadOf(sections, module);
  const { runningWords, figureWords, questionWords, tasks, actions, cards } = workload;
  const times = [minutesOfReading(workload), minutesWithExercises(workload)].map((each) => `${each.toFixed(1)} min`);
  return [runningWords, figureWords, questionWords, tasks, actions, cards, ...times];
}

const line = (name: string, cells: readonly (string | number)[]): string =>
  name.padEnd(32) + cells.map((cell) => String(cell).padStart(10)).join('');
