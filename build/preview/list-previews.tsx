import type { ComponentChild } from 'preact';
import type { CaseBank, CheckBank, ModuleContent } from '#content/compiled.ts';
import { getLessonBlocks } from '#content/lessons/lesson.ts';
import { isInteractiveBlock, type InteractiveBlock } from '#content/lessons/blocks.ts';
import { buildCheck } from '#study/assessment/assessment.ts';
import { buildCasePractice } from '#study/progress/course/build-quizzes.ts';
import { buildDrillFromMetadata } from '#study/drills/build-drill.ts';
import { buildDrillMetadata, drillLevels } from '#study/assessment/drill-metadata.ts';
import { CardFace } from '#view/features/cards/card-face.tsx';
import { ArticleBlock } from '#view/screens/lesson/article/article-block.tsx';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import type { LessonData } from '#view/screens/lesson/lesson-positions.ts';
import type { StepAnswer } from '#view/screens/lesson/lesson-state.ts';
import type { Services } from '#device/services/services.ts';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import type { Hue } from '#view/ui/styles/hue.ts';
import { QuestionPreview } from './question-preview.tsx';
import { renderStepStates } from './step-preview.tsx';
import styles from './preview.module.css';

export const previewKinds = ['Questions', 'Drills', 'Cases', 'Cards', 'Steps', 'Figures', 'Puzzles'] as const;

export interface ContentPreview {
  readonly kind: (typeof previewKinds)[number];
  /** For a step or a figure, this is `section-id/block-id`. */
  readonly id: string;
  /** Renders the states to preview, as pairs of a heading and a view. */
  readonly states: () => readonly (readonly [string, ComponentChild])[];
}

/** Lists everything in the course that can be previewed, in teaching order. `requestedId` is the ID in the URL. */
export async function listPreviews(services: Services, requestedId: string): Promise<readonly ContentPreview[]> {
  const { content } = services;
  const [{ modules }, { cards }, { puzzles }] = await Promise.all([content.track(), content.deck(), content.puzzles()]);
  const banks = await Promise.all(modules.map(({ id }) => content.check(id)));
  const moduleContents = await Promise.all(modules.map(({ id }) => content.module(id)));
  const deeperContents = await Promise.all(modules.map(({ id }) => content.deeper(id)));
  const caseBank = await content.cases();
  // Each module appears twice: once with its core sections, and once with its deeper sections.
  const lessonGroups = moduleContents.flatMap((coreContent, index) =>
    coreContent ? [coreContent, { ...coreContent, sections: [], ...deeperContents[index] }] : [],
  );
  return [
    ...[...banks, ...deeperContents.map((deeperContent) => deeperContent?.bank)].flatMap((bank) =>
      bank ? listQuestionPreviews(bank, services) : [],
    ),
    ...banks.flatMap((bank) =>
      bank ? listQuestionPreviews({ ...bank, items: buildSampleDrills(bank, requestedId) }, services, 'Drills') : [],
    ),
    ...(caseBank ? listCasePreviews(caseBank, services, modules.at(-1)?.hue) : []),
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
    ...lessonGroups.flatMap((moduleContent) => listStepPreviews(moduleContent, services)),
    ...lessonGroups.flatMap((moduleContent) =>
      moduleContent.sections.flatMap((section) =>
        getLessonBlocks(section)
          .filter(isInteractiveBlock)
          .map((block) => buildFigurePreview({ content: moduleContent, section }, block, services)),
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

/** Builds one drill for each family and level. The seed is the number at the end of `requestedId`, or 1 by default. */
function buildSampleDrills({ drills }: CheckBank, requestedId: string) {
  const seed = Number(/\/(\d+)$/.exec(requestedId)?.[1] ?? 1);
  return drills.flatMap((family) =>
    drillLevels.map((level) => buildDrillFromMetadata(buildDrillMetadata(family, level, seed))),
  );
}

const listQuestionPreviews = (
  bank: CheckBank,
  services: Services,
  kind: ContentPreview['kind'] = 'Questions',
): readonly ContentPreview[] =>
  bank.items.map((item) => {
    const assessment = { ...buildCheck({ ...bank, items: [item], drills: [] }), items: [item] };
    const renderState = (isRight?: boolean) => (
      <QuestionPreview {...{ services, assessment, isRight }} hue={bank.module.hue} />
    );
    return { kind, id: item.id, states: () => renderAnswerStates(renderState) };
  });

const listCasePreviews = (bank: CaseBank, services: Services, hue: Hue | undefined): readonly ContentPreview[] =>
  bank.cases.map((item) => {
    const assessment = buildCasePractice({ ...bank, cases: [item] });
    const renderState = (isRight?: boolean) => <QuestionPreview {...{ services, assessment, hue, isRight }} />;
    return { kind: 'Cases', id: item.id, states: () => renderAnswerStates(renderState) };
  });

const listStepPreviews = (content: ModuleContent, services: Services): readonly ContentPreview[] =>
  content.sections.flatMap((section) =>
    section.steps
      .filter(({ page }) => !page)
      .map((step): ContentPreview => {
        const states = () => renderStepStates({ services, content, section, step });
        return { kind: 'Steps', id: `${section.id}/${step.id}`, states };
      }),
  );

const renderAnswerStates = (
  renderState: (isRight?: boolean) => ComponentChild,
): ReturnType<ContentPreview['states']> => [
  ['Not answered yet', renderState()],
  ['Answered right', renderState(true)],
  ['Answered wrong', renderState(false)],
];

function buildFigurePreview(
  { content, section }: LessonData,
  block: InteractiveBlock,
  services: Services,
): ContentPreview {
  const preview = { kind: 'Figures', id: `${section.id}/${block.id}` } as const;
  const renderWithAnswer = (answer?: StepAnswer): ComponentChild => {
    const model = createLessonModel(services, content, section);
    if (answer) model.answerStep(block, answer);
    return (
      <div class="prose" data-hue={content.module.hue}>
        <ArticleBlock {...{ block, content, model }} />
      </div>
    );
  };
  if (block.kind !== 'figure') {
    return { ...preview, states: () => [[block.kind === 'models' ? 'The map' : 'The ring', renderWithAnswer()]] };
  }
  const { options, answer: correctId } = block.prediction;
  return {
    ...preview,
    states: () => [
      ['Before the prediction', renderWithAnswer()],
      ...options.map(
        ({ id }) =>
          [`After the prediction “${id}”`, renderWithAnswer({ choice: id, isRight: id === correctId })] as const,
      ),
    ],
  };
}
