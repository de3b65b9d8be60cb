import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { OutagePage } from '#content/compiled.ts';
import { outagePromptKey } from '#study/progress/course/outages.ts';
import type { HistoryStateKey } from '#device/services/device/navigation-service.ts';
import { openVisitRecord } from '#device/services/device/visits.ts';
import { useServices } from '#device/services/services.ts';
import { sourceAnchor } from '#view/ui/text/source-anchor.ts';
import { isOutageOver, initialPlayState, listOutageSteps, type OutagePlayState } from './outage-play.ts';

/** The fragment with which a card links to its paragraph. */
export const LESSON_FRAGMENT = 'lesson';

/** Where earlier releases kept the play, which an update in the middle of an outage still finds there. */
const RELEASED_PLAY: HistoryStateKey<OutagePlayState> = { name: 'on-call' };

interface OutageVisit {
  readonly play: OutagePlayState;
  /** Whether the log had the outage as finished. It is absent if the log had not been read yet. */
  readonly wasFinished: boolean | undefined;
}

/** How far the reader is, and a function that changes this. The device keeps it as the record of the visit. */
export function useOutagePlayState(outage: OutagePage): readonly [OutagePlayState, (next: OutagePlayState) => void] {
  const { navigation, progress } = useServices();
  const record = useMemo(() => openVisitRecord<OutageVisit>(navigation, `outage ${outage.id}`, outage), []);
  const [play, setPlay] = useState(initialPlayState);
  const wasFinished = useRef<boolean | undefined>(undefined);
  useLayoutEffect(() => {
    const visit = record.read();
    const returned = record.isReturn() ? visit?.play : navigation.entryState(RELEASED_PLAY);
    const unfinished =
      visit && !visit.play.isLookedUp && !isOutageOver(outage, visit.play) ? visit.play : initialPlayState;
    const opened = returned ?? playAt(outage, navigation.currentUrl().fragment) ?? unfinished;
    setPlay(opened);
    void progress.row('prompt', outagePromptKey(outage.id)).then((row) => {
      if (!row.ok) return;
      wasFinished.current = row.value !== undefined;
      // The reader may have been faster than the log.
      const latest = record.read();
      if (latest && latest.wasFinished === undefined) record.save({ ...latest, wasFinished: wasFinished.current });
      const isFinishedElsewhere = wasFinished.current && visit?.wasFinished === false && !visit.play.isFinished;
      if (isFinishedElsewhere) setPlay((shown) => (shown === visit.play ? initialPlayState : shown));
    });
    return navigation.onUrlChange(({ fragment }) => {
      if (!record.isReturn()) setPlay((shown) => playAt(outage, fragment) ?? shown);
    });
  }, []);
  const update = (next: OutagePlayState): void => {
    record.save({ play: next, wasFinished: wasFinished.current });
    setPlay(next);
  };
  return [play, update];
}

/** A link to the lesson or to a source opens the step that shows it. */
function playAt(outage: OutagePage, fragment: string): OutagePlayState | undefined {
  if (fragment === LESSON_FRAGMENT) return { ...initialPlayState, step: outage.moments.length, isLookedUp: true };
  if (fragment.startsWith(sourceAnchor('')))
    return { ...initialPlayState, step: listOutageSteps(outage, initialPlayState).length - 1 };
  return undefined;
}
