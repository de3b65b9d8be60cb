import { useState } from 'preact/hooks';
import type { Item } from '#content/item.ts';
import type { Grade } from '#scheduling/memory.ts';
import { describeDue } from '#scheduling/study-day.ts';
import { UnscoredQuestion } from '#features/item/unscored-question.tsx';
import type { GradePreview } from '#services/study/grading.ts';
import { Button } from '#ui/controls/button.tsx';

interface ReviewDrillProps {
  readonly drill: Item;
  /** The due days of the card, without which it cannot be graded yet. */
  readonly preview: GradePreview | null;
  readonly onGrade: (grade: Grade) => unknown;
  /** Goes on to the next card or, if the drill has no answer yet, to the card that it stands in for. */
  readonly onClose: () => void;
}

/** A drill in the place of a card. Its answer grades the card at once, and the explanation stays until the learner goes on. */
export function ReviewDrill({ drill, preview, onGrade, onClose }: ReviewDrillProps) {
  const [outcome, setOutcome] = useState<string | null>(null);
  const answer = (grade: 'again' | 'good') => {
    if (!preview) return;
    setOutcome(
      grade === 'good'
        ? `That counts as Good, so the card comes back ${describeDue(preview.dueDays.good, preview.today)}.`
        : 'That counts as Again, so the card itself comes back in this review.',
    );
    onGrade(grade);
  };
  return (
    <UnscoredQuestion
      item={drill}
      kicker="A drill in place of a card you know"
      comesBack={null}
      isWaiting={!preview}
      hint={outcome ?? 'Your answer grades the card.'}
      onRight={() => answer('good')}
      onMissed={() => answer('again')}
      onNext={onClose}
    >
      {outcome === null && (
        <Button variant="quiet" onClick={onClose}>
          Show the card instead
        </Button>
      )}
    </UnscoredQuestion>
  );
}
