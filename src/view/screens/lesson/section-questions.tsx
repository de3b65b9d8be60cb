import { useMemo, useState } from 'preact/hooks';
import { pickOnePerTwinPair } from '#study/assessment/twins.ts';
import { createRandom } from '#base/random.ts';
import type { CheckBank } from '#content/compiled.ts';
import { findDrillAfterMiss } from '#study/assessment/drill-metadata.ts';
import type { QuestionProgress } from '#view/features/item/open-item.ts';
import { RepeatOnMissQuestion } from '#view/features/item/repeat-on-miss-question.tsx';
import { UnscoredQuestion } from '#view/features/item/unscored-question.tsx';
import { loadDrills } from '#device/services/content/load-drills.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import type { LessonModel } from './lesson-model.ts';
import type { SectionQuizProgress } from './lesson-state.ts';

interface SectionQuestionsProps {
  readonly bank: CheckBank;
  readonly model: LessonModel;
}

/** The questions at the end of a deeper section, one after the other. They are not scored, and a miss may offer a drill. */
export function SectionQuestions({ bank, model }: SectionQuestionsProps) {
  const { content, newSeed } = useServices();
  const [unbegun] = useState<SectionQuizProgress>(() => ({ seed: newSeed(), at: 0 }));
  const now = () => model.state.value.questions ?? unbegun;
  const change = (part: Partial<SectionQuizProgress>) => model.workOnQuestions({ ...now(), ...part });
  const { seed, at, work, drill, isDrillOpen } = now();
  const items = useMemo(() => pickOnePerTwinPair(model.items, createRandom(seed)), [seed]);
  const item = items[at];
  if (item === undefined) return null;
  const next = () => {
    const isLast = at + 1 === items.length;
    model.workOnQuestions(isLast ? null : { seed, at: at + 1 });
    if (isLast) model.forward();
  };
  const miss = async (elapsedMs: number) => {
    model.missed(item, bank.cardMajors[item.card] ?? 1, elapsedMs);
    const core = await content.check(bank.module.id).catch(nullIfUnavailable);
    const head = findDrillAfterMiss(item, core?.drills ?? [], newSeed() >>> 0);
    const made = head && (await loadDrills())?.(head, { isFresh: true });
    if (made && model.state.value.questions?.at === at) change({ drill: made });
  };
  const shared = {
    module: bank.module.id,
    restored: work,
    onWork: (done: QuestionProgress) => change({ work: done }),
    onNext: next,
    onBack: model.back,
  };
  if (drill && isDrillOpen) {
    return <UnscoredQuestion key={drill.id} item={drill} kicker="Quiz · not scored" {...shared} />;
  }
  return (
    <RepeatOnMissQuestion
      key={item.id}
      item={item}
      kicker={`Question ${at + 1} of ${items.length} · not scored`}
      onMissed={(elapsedMs) => void miss(elapsedMs)}
      {...shared}
    >
      {drill && <Button onClick={() => change({ isDrillOpen: true, work: undefined })}>Try a similar question</Button>}
    </RepeatOnMissQuestion>
  );
}
