import type { ComponentChild } from 'preact';
import type { CheckBank, ModuleContent } from '#content/compiled.ts';
import { getLessonBlocks } from '#content/lessons/lesson.ts';
import { isInteractiveBlock, type InteractiveBlock } from '#content/lessons/blocks.ts';
import { buildDrillFromHead } from '#study/drills/build-drill.ts';
import { buildDrillMetadata, drillLevels } from '#study/assessment/drill-metadata.ts';
import { CardFace } from '#view/features/cards/card-face.tsx';
import { ArticleBlock } from '#view/screens/lesson/article/article-block.tsx';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import type { LessonData } from '#view/screens/lesson/lesson-positions.ts';
import type { StepAnswer } from '#view/screens/lesson/lesson-state.ts';
import type { Services } from '#device/services/services.ts';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { QuestionPreview } from './question-preview.tsx';
import { renderStepStates } from './step-preview.tsx';
import styles from './preview.module.css';

export const previewKinds = ['Questions', 'Drills', 'Cards', 'Steps', 'Figures', 'Puzzles'] as const;

export interface ContentPreview {
  readonly kind: (typeof previewKinds)[number];
  /** A step or a figure is named by its section and its own id, as in `section-id/block-id`. */
  readonly id: string;
  /** The states to show, each with a heading. */
  readonly states: () => readonly (readonly [string, ComponentChild])[];
}

/** Everything in the course that the page can show, in the order in which it is taught. `wanted` is the id in the address. */
export async function listPreviews(services: Services, wanted: string): Promise<readonly ContentPreview[]> {
  const { content } = services;
  const [{ modules }, { cards }, { puzzles }] = await Promise.all([content.track(), content.deck(), content.puzzles()]);
  const banks = await Promise.all(modules.map(({ id }) => content.check(id)));
  const readings = await Promise.all(modules.map(({ id }) => content.module(id)));
  const deeper = await Promise.all(modules.map(({ id }) => content.deeper(id)));
  const lessons = readings.flatMap((core, index) => (core ? [core, { ...core, sections: [], ...deeper[index] }] : []));
  return [
    ...[...banks, ...deeper.map((reading) => reading?.bank)].flatMap((bank) =>
      bank ? questionsIn(bank, services) : [],
    ),
    ...banks.flatMap((bank) =>
      bank ? questionsIn({ ...bank, items: drillsOf(bank, wanted) }, services, 'Drills') : [],
    ),
    ...cards.map((card): ContentPreview => ({
      kind: 'Cards',
      id: card.id,
      states: () =>
        [false, true].map((isShown) => [
          isShown ? 'Back' : 'Front',
          <Sheet key={card.id}>
            <CardFace card={card} isShown={isShown} />
          </Sheet>,
        ]),
    })),
    ...lessons.flatMap((each) => stepsIn(each, services)),
    ...lessons.flatMap((each) =>
      each.sections.flatMap((section) =>
        getLessonBlocks(section)
          .filter(isInteractiveBlock)
          .map((block) => figureIn({ content: each, section }, block, services)),
      ),
    ),
    ...puzzles.map(({ id, title }): ContentPreview => ({
      kind: 'Puzzles',
      id,
      states: () => [
        [
          'Its screen',
          <iframe key={id} class={styles.screen} title={title} src={`${import.meta.env.BASE_URL}puzzles/${id}/`} />,
        ],
      ],
    })),
  ];
}

/** One drill of each family and level, made from the seed with which the wanted id ends, or else from seed 1. */
function drillsOf({ drills }: CheckBank, wanted: string) {
  const seed = Number(/\/(\d+)$/.exec(wanted)?.[1] ?? 1);
  return drills.flatMap((family) =>
    drillLevels.map((level) => buildDrillFromHead(buildDrillMetadata(family, level, seed))),
  );
}

const questionsIn = (
  bank: CheckBank,
  services: Services,
  kind: ContentPreview['kind'] = 'Questions',
): readonly ContentPreview[] =>
  bank.items.map((item) => {
    const inState = (isRight?: boolean) => <QuestionPreview {...{ services, bank, item, isRight }} />;
    return { kind, id: item.id, states: () => beforeAndAfter(inState) };
  });

const stepsIn = (content: ModuleContent, services: Services): readonly ContentPreview[] =>
  content.sections.flatMap((section) =>
    section.steps
      .filter(({ page }) => !page)
      .map((step): ContentPreview => {
        const states = () => renderStepStates({ services, content, section, step });
        return { kind: 'Steps', id: `${section.id}/${step.id}`, states };
      }),
  );

const beforeAndAfter = (inState: (isRight?: boolean) => ComponentChild): ReturnType<ContentPreview['states']> => [
  ['Not answered yet', inState()],
  ['Answered right', inState(true)],
  ['Answered wrong', inState(false)],
];

function figureIn({ content, section }: LessonData, block: InteractiveBlock, services: Services): ContentPreview {
  const preview = { kind: 'Figures', id: `${section.id}/${block.id}` } as const;
  const after = (answer?: StepAnswer): ComponentChild => {
    const model = createLessonModel(services, content, section);
    if (answer) model.answerStep(block, answer);
    return (
      <div class="prose" data-hue={content.module.hue}>
        <ArticleBlock {...{ block, content, model }} />
      </div>
    );
  };
  if (block.kind !== 'figure') {
    return { ...preview, states: () => [[block.kind === 'models' ? 'The map' : 'The ring', after()]] };
  }
  const { options, answer } = block.prediction;
  return {
    ...preview,
    states: () => [
      ['Before the prediction', after()],
      ...options.map(
        ({ id }) => [`After the prediction “${id}”`, after({ choice: id, isRight: id === answer })] as const,
      ),
    ],
  };
}
