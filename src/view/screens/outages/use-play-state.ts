import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { OutagePage } from '#content/compiled.ts';
import { outagePromptKey } from '#study/progress/course/outages.ts';
import { openVisitRecord } from '#device/services/browser/visits.ts';
import { useServices } from '#device/services/services.ts';
import { sourceAnchor } from '#view/ui/text/source-anchor.ts';
import { isOutageOver, initialPlayState, listOutageSteps, type OutagePlayState } from './outage-play.ts';

/** The URL fragment that a card uses to link to the outage's lesson. */
export const LESSON_FRAGMENT = 'lesson';

interface OutageVisit {
  readonly play: OutagePlayState;
  /** Whether the log showed the outage as finished when this was saved. `undefined` if the log hadn't been read yet. */
  readonly wasFinished: boolean | undefined;
}

/**
 * Returns the learner's play state, a setter for it, and whether it has been restored yet. The state is saved on the
 * device as a visit record.
 */
export function useOutagePlayState(
  outage: OutagePage,
): readonly [OutagePlayState, (nextPlay: OutagePlayState) => void, boolean] {
  const { navigation, progress } = useServices();
  const visitRecord = useMemo(() => openVisitRecord<OutageVisit>(navigation, `outage ${outage.id}`, outage), []);
  const [play, setPlay] = useState(initialPlayState);
  const [isRestored, setRestored] = useState(false);
  const wasFinished = useRef<boolean | undefined>(undefined);
  useLayoutEffect(() => {
    // Use the first of these that exists: the state that this history entry had (after Back or a reload), the step that
    // the URL fragment points at, an unfinished visit, or the start.
    const savedVisit = visitRecord.read();
    const restoredPlay = visitRecord.isReturn() ? savedVisit?.play : undefined;
    const resumablePlay = isResumable(outage, savedVisit) ? savedVisit.play : initialPlayState;
    const initialPlay =
      restoredPlay ?? getPlayStateForFragment(outage, navigation.currentUrl().fragment) ?? resumablePlay;
    setPlay(initialPlay);
    setRestored(true);
    // An outage has a prompt row in the log once it's been finished.
    void progress.row('prompt', outagePromptKey(outage.id)).then((row) => {
      if (!row.ok) return;
      wasFinished.current = row.value !== undefined;
      // The learner may have saved a visit by acting before the log was read. If so, fill in its `wasFinished`.
      const latestVisit = visitRecord.read();
      if (latestVisit && latestVisit.wasFinished === undefined) {
        visitRecord.save({ ...latestVisit, wasFinished: wasFinished.current });
      }
      // If the outage was finished elsewhere after this visit was saved, start again, unless the learner has already
      // moved on.
      const isFinishedElsewhere =
        wasFinished.current && savedVisit?.wasFinished === false && !savedVisit.play.isFinished;
      if (isFinishedElsewhere) setPlay((current) => (current === savedVisit.play ? initialPlayState : current));
    });
    return navigation.onUrlChange(({ fragment }) => {
      if (!visitRecord.isReturn()) setPlay((current) => getPlayStateForFragment(outage, fragment) ?? current);
    });
  }, []);
  const update = (nextPlay: OutagePlayState): void => {
    // Looking up the lesson mustn't overwrite the place where the learner stopped playing.
    if (!nextPlay.isLookedUp || !isResumable(outage, visitRecord.read())) {
      visitRecord.save({ play: nextPlay, wasFinished: wasFinished.current });
    }
    setPlay(nextPlay);
  };
  return [play, update, isRestored];
}

const isResumable = (outage: OutagePage, visit: OutageVisit | undefined): visit is OutageVisit =>
  visit !== undefined && !visit.play.isLookedUp && !isOutageOver(outage, visit.play);

/**
 * Returns a fresh state at the lesson for `LESSON_FRAGMENT`, or at the ending for a source's anchor. Returns
 * `undefined` for any other fragment.
 */
function getPlayStateForFragment(outage: OutagePage, fragment: string): OutagePlayState | undefined {
  if (fragment === LESSON_FRAGMENT) return { ...initialPlayState, step: outage.moments.length, isLookedUp: true };
  if (fragment.startsWith(sourceAnchor(''))) {
    return { ...initialPlayState, step: listOutageSteps(outage, initialPlayState).length - 1 };
  }
  return undefined;
}
