import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { TrackIndex } from '#content/compiled.ts';
import type { Collection } from '#study/planner/collection.ts';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { RepeatOnMissQuestion } from '#view/features/item/repeat-on-miss-question.tsx';
import { UnscoredQuestion } from '#view/features/item/unscored-question.tsx';
import { useCollection } from '#view/features/memory/use-collection.ts';
import { describeAllCardsReturn } from '#study/planner/return-days.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { QuestionBeads, RoundHeader } from '#view/features/item/question-round.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { createMixedModel, type MixedModel } from './mixed-model.ts';

/** Five questions from different sections that the learner has read. They are not scored like a check. */
export const mixedScreen: Screen<TrackIndex> = {
  isFocused: true,
  load: (_params, content) => content.track(),
  title: () => 'Quiz',
  View: MixedView,
};

function MixedView({ data: { modules } }: { readonly data: TrackIndex }) {
  const services = useServices();
  const model = useMemo(() => createMixedModel(services, modules), []);
  const { questions, at, extra, work, error } = model.state.value;
  // It is read while the questions are open, so that the last screen is complete when it appears.
  const collection = useCollection();
  const open = questions?.[at];
  const isOpen = open !== undefined;
  const shared = { restored: work, onWork: model.keepWork, onNext: model.next };
  useEffect(() => void model.load(), []);
  useEffect(() => (isOpen ? services.navigation.holdUpdates() : undefined), [isOpen]);
  return (
    <StudyFrame
      hue={open?.bank.module.hue}
      header={
        <PageHeader title="Quiz" isHeading={!open} back={{ path: '/practise/questions/', name: 'Quiz and checks' }} />
      }
      progress={
        open &&
        questions && (
          <QuestionBeads
            count={questions.length}
            answers={questions
              .slice(0, work?.given || extra ? at + 1 : at)
              .map((each) => !model.state.value.missed.includes(each))}
            at={at}
            label={`Question ${at + 1} of ${questions.length}`}
          />
        )
      }
    >
      {extra?.isOpen && (
        <UnscoredQuestion
          key={extra.item.id}
          item={extra.item}
          module={model.moduleOfDrill(extra.item)}
          kicker="Quiz · not scored"
          {...shared}
        />
      )}
      {open && !extra?.isOpen && (
        <RepeatOnMissQuestion
          key={open.item.id}
          item={open.item}
          module={open.bank.module.id}
          kicker={`Question ${at + 1} of ${questions?.length} · not scored`}
          onCorrect={() => model.right(open)}
          onMissed={(elapsedMs) => model.missed(open, elapsedMs)}
          {...shared}
        >
          {extra && <Button onClick={() => model.askExtra(extra.item)}>Try a similar question</Button>}
        </RepeatOnMissQuestion>
      )}
      {questions === null && <p class="read">Five questions from the sections you’ve read.</p>}
      {questions?.length === 0 && <NothingRead />}
      {questions && questions.length > 0 && !open && <Afterwards model={model} collection={collection} />}
      <StorageNotice error={error} onRetry={() => void model.retry()} />
    </StudyFrame>
  );
}

function NothingRead() {
  return (
    <>
      <RoundHeader
        ring={{ nodes: Array.from({ length: 5 }, () => ({ isLit: false })), centre: { count: '5', unit: 'questions' } }}
        title="No questions yet"
      >
        Read a section first, then come back for five questions on what you’ve read.
      </RoundHeader>
      <StudyFooter isCentred>
        <Button variant="go" href={href('/learn/')}>
          Choose a section
        </Button>
      </StudyFooter>
    </>
  );
}

/** How many answers were right, and where to read about the others. */
function Afterwards({ model, collection }: { readonly model: MixedModel; readonly collection: Collection | null }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
    heading.current?.focus({ preventScroll: true });
  }, []);
  const { missed, questions } = model.state.value;
  const nodes = (questions ?? []).map((each) => ({ isLit: !missed.includes(each), hue: each.bank.module.hue }));
  const right = nodes.length - missed.length;
  const when =
    collection &&
    describeAllCardsReturn(
      collection,
      missed.map(({ item }) => item.card),
    );
  const returning = when ? `${formatCount(missed.length, 'question')} will come back ${when}. ` : '';
  return (
    <>
      <RoundHeader
        ring={{
          nodes,
          centre: missed.length === 0 ? { seal: true } : { count: String(right), unit: `of ${nodes.length}` },
        }}
        title={`${right} of ${nodes.length} right`}
        headingRef={heading}
      >
        {missed.length === 0
          ? 'You got them all, even with the topics mixed.'
          : `${returning}Read up on what you missed:`}
      </RoundHeader>
      {missed.length > 0 && (
        <Sheet tone="list">
          {missed.map(({ item, bank }) => (
            <LinkRow key={item.id} href={href(getParagraphPath(item.teaches, bank.module.id))}>
              {item.idea ? `${item.idea}.` : `${bank.places[item.teaches]} · ${bank.concepts[item.concept]}`}
            </LinkRow>
          ))}
        </Sheet>
      )}
      <StudyFooter secondary={<FooterAction href={href('/practise/')}>Done</FooterAction>}>
        <Button variant="go" onClick={model.begin}>
          Five more
        </Button>
      </StudyFooter>
    </>
  );
}
