/**
 * The four steps of a case: pick a sentence, explain it, see the verdict and choose a fix. The attempt has the picks
 * and a note has the explanation, so this only keeps the learner's place.
 */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { HistoryStateKey } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { getCaseNoteKey } from '#view/features/notes/note.ts';
import { useWriting } from '#view/features/writing/use-writing.ts';
import type { CaseProps } from './case-props.ts';
import { ExplainStep } from './explain-step.tsx';
import { FixStep } from './fix-step.tsx';
import { PickStep } from './pick-step.tsx';
import { VerdictStep } from './verdict-step.tsx';

interface CasePlace {
  readonly noteKey: string;
  readonly isExplaining?: boolean;
  readonly isFixing?: boolean;
  /** The ID of the chosen fix, or `null` if the learner skipped the choice. */
  readonly fix?: string | null;
}

const CASE_PLACE: HistoryStateKey<CasePlace> = { name: 'casePlace' };

export function CaseFlow(props: CaseProps): VNode {
  const { model, attempt, openCase, end, isFixOptional } = props;
  const { item, given } = openCase;
  const noteKey = getCaseNoteKey(item.id, attempt.attempt);
  const note = useWriting('note', noteKey);
  const [place, changePlace] = useCasePlace(noteKey);
  if (!given) {
    return place.isExplaining && model.response.value ? (
      <ExplainStep {...props} note={note} onBack={() => changePlace({ isExplaining: false })} />
    ) : (
      <PickStep {...props} onContinue={() => changePlace({ isExplaining: true })} />
    );
  }
  const showVerdict = (): void => changePlace({ isFixing: false });
  return item.flaw && place.isFixing ? (
    <FixStep
      item={item}
      flaw={item.flaw}
      chosenId={place.fix}
      onChoose={(fix) => changePlace({ fix })}
      onBack={showVerdict}
    >
      {place.fix === undefined && !isFixOptional ? (
        <StudyFooter canScroll>
          <Button onClick={() => changePlace({ fix: null })}>Skip</Button>
        </StudyFooter>
      ) : (
        end
      )}
    </FixStep>
  ) : (
    <VerdictStep {...props} note={note} onContinue={() => changePlace({ isFixing: true })} />
  );
}

/** One history entry can show several cases in turn, so a stored place says which answer it belongs to. */
function useCasePlace(noteKey: string): readonly [CasePlace, (change: Partial<CasePlace>) => void] {
  const { navigation } = useServices();
  const [place, setPlace] = useState<CasePlace>(() => {
    const stored = navigation.entryState(CASE_PLACE);
    return stored?.noteKey === noteKey ? stored : { noteKey };
  });
  const changePlace = (change: Partial<CasePlace>): void => {
    navigation.setEntryState(CASE_PLACE, { ...place, ...change });
    setPlace({ ...place, ...change });
  };
  return [place, changePlace];
}
