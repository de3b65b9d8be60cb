import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { CheckBank, DrillFamilySummary } from '#content/compiled.ts';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import type { DrillAnswer } from '#study/drills/next-level.ts';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { DrillsUnavailable } from '#view/features/item/drills-unavailable.tsx';
import { UnscoredQuestion } from '#view/features/item/unscored-question.tsx';
import { useCollection } from '#view/features/memory/use-collection.ts';
import { describeCardReturn } from '#study/planner/return-days.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { QuestionBeads, RoundHeader } from '#view/features/item/question-round.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { createDrillModel, DRILLS_PER_SET, type DrillModel } from './drill-model.ts';

interface DrillData {
  readonly family: DrillFamilySummary;
  readonly bank: CheckBank;
}

/** As many drills of one family as the learner likes, in sets of five. */
export const drillScreen: Screen<DrillData> = {
  isFocused: true,
  load: async (params, content) => {
    const family = (await content.deck()).drills.find(({ id }) => id === params['family']);
    const bank = family && (await content.check(family.module));
    return family && bank && { family, bank };
  },
  title: ({ family }) => `Quiz: ${family.title}`,
  View: DrillView,
};

function DrillView({ data: { family, bank } }: { readonly data: DrillData }) {
  const services = useServices();
  const model = useMemo(() => createDrillModel(services, family, bank), []);
  const { open, work, answers, error } = model.state.value;
  // The last drill of a set stays open after its answer.
  const setStart = DRILLS_PER_SET * Math.floor((answers.length - (open?.number ?? 0) + 1) / DRILLS_PER_SET);
  const isOpen = open !== null;
  const collection = useCollection();
  const hasMissed = answers.some(({ isRight }) => !isRight);
  const comesBack = collection && hasMissed && !isOpen ? describeCardReturn(collection, family.cards[0]) : null;
  useEffect(() => void model.load(), []);
  useEffect(() => (isOpen ? services.navigation.holdUpdates() : undefined), [isOpen]);
  return (
    <StudyFrame
      hue={bank.module.hue}
      header={
        <PageHeader title="Quiz" isHeading={false} back={{ path: '/practise/questions/', name: 'Quiz and checks' }} />
      }
      progress={
        open && (
          <QuestionBeads
            count={DRILLS_PER_SET}
            answers={answers.slice(setStart).map(({ isRight }) => isRight)}
            at={open.number - 1}
            label={`Question ${open.number} of ${DRILLS_PER_SET}`}
          />
        )
      }
    >
      {open ? (
        <UnscoredQuestion
          key={`${open.number} ${open.item.id}`}
          item={open.item}
          module={bank.module.id}
          kicker={`Level ${open.level} of ${drillLevels.length}`}
          restored={work}
          onWork={model.keepWork}
          onCorrect={model.right}
          onMissed={model.missed}
          onNext={model.next}
        />
      ) : (
        <BetweenSets family={family} bank={bank} model={model} comesBack={comesBack} />
      )}
      <StorageNotice error={error} onRetry={() => void model.retry()} />
    </StudyFrame>
  );
}

interface BetweenSetsProps extends DrillData {
  readonly model: DrillModel;
  /** When the card of the family is asked again, if a drill was missed. */
  readonly comesBack: string | null;
}

/** Introduces the family, or says how the last set went and whether this is a good moment to stop. */
function BetweenSets({ family, bank, model, comesBack }: BetweenSetsProps) {
  const { answers, drillOf } = model.state.value;
  const heading = useRef<HTMLHeadingElement>(null);
  const hasBegun = answers.length > 0;
  useLayoutEffect(() => {
    if (!hasBegun) return;
    window.scrollTo(0, 0);
    heading.current?.focus({ preventScroll: true });
  }, []);
  const set = answers.slice(-DRILLS_PER_SET);
  const right = set.filter(({ isRight }) => isRight).length;
  const isDone = endsOnTop(answers);
  const more = { children: hasBegun ? 'Five more' : 'Start', isDisabled: !drillOf, onClick: model.next };
  const done = { children: 'Done', href: href('/practise/') };
  return (
    <>
      <RoundHeader
        ring={{
          nodes: Array.from({ length: DRILLS_PER_SET }, (_, index) => ({ isLit: set[index]?.isRight === true })),
          centre: hasBegun
            ? { count: String(right), unit: `of ${DRILLS_PER_SET}` }
            : { count: String(DRILLS_PER_SET), unit: 'questions' },
        }}
        kicker={bank.concepts[family.concept]}
        heading="h1"
        headingRef={heading}
        title={hasBegun ? `${right} of ${DRILLS_PER_SET} right` : family.title}
      >
        {advice(answers, model.level())}
        {comesBack && ` The card for this topic will come back ${comesBack}.`}
      </RoundHeader>
      {drillOf === null && <DrillsUnavailable />}
      <StudyFooter
        secondary={
          <>
            <FooterAction href={href(getParagraphPath(family.teaches, family.module))}>See the lesson</FooterAction>
            {hasBegun && <FooterAction {...(isDone ? more : done)} />}
          </>
        }
      >
        <Button variant="go" {...(isDone ? done : more)} />
      </StudyFooter>
    </>
  );
}

const endsOnTop = (answers: readonly DrillAnswer[]): boolean =>
  answers.slice(-1).some(({ level, isRight }) => isRight && level === drillLevels.length);

function advice(answers: readonly DrillAnswer[], level: number): string {
  if (answers.length === 0 && level > 1) {
    return `You’ll continue at level ${level} of ${drillLevels.length}, where you left off. Each set has five new questions.`;
  }
  if (answers.length === 0) {
    return 'Each set has five new questions. They get harder after two correct answers in a row and easier after a miss.';
  }
  if (endsOnTop(answers)) {
    return 'You solved the last question at the hardest level, so this is a good place to stop. You’ll get more out of another set in a few days.';
  }
  return `You can stop here or continue at level ${level}.`;
}
