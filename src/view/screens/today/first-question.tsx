import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { TrackIndex } from '#content/compiled.ts';
import { Prose } from '#view/figures/prose.tsx';
import { writeWebStorage, readWebStorage } from '#device/services/device/web-storage.ts';
import { moveEntryToLog } from '#device/services/journal/journal-to-log.ts';
import { useServices } from '#device/services/services.ts';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Banner } from '#view/ui/drawing/banner.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { bringIntoView } from '#view/ui/layout/bring-into-view.ts';
import { Deferred, preloadComponent } from '#view/ui/layout/deferred.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import styles from './today-screen.module.css';

const loadReplay = async () => (await import('#view/figures/player/run-replay.tsx')).RunReplay;

interface FirstQuestionProps {
  readonly hook: NonNullable<TrackIndex['hook']>;
  /** The address of the first lesson. */
  readonly start: string;
  /** The first answer as the log has it, or `null`. */
  readonly answered: string | null;
  readonly onAnswer: () => void;
}

/** Stays open after a wrong answer, as a step does, also over a reload. Once the right one is found or shown, the run plays. */
export function FirstQuestion({ hook, start, answered, onAnswer }: FirstQuestionProps) {
  const services = useServices();
  const [tries, setTries] = useState<readonly string[]>([]);
  const [isShown, setShown] = useState(false);
  const top = useRef<HTMLDivElement>(null);
  const right = hook.options.find(({ isRight }) => isRight);
  const latest = hook.options.find(({ id }) => id === tries.at(-1));
  const isClosed = isShown || latest?.isRight === true;
  const missed = isClosed ? undefined : latest;
  const drawing = missed?.drawing ?? hook.drawing;
  // An answer that was given on this visit is soon in the log as well, but then its question may still be open.
  const earlier = tries.length === 0 && !isShown && answered !== null;

  // The prerendered page has no tries, so the kept ones come after the first render.
  useLayoutEffect(() => {
    const kept = readWebStorage('localStorage', 'firstTries')?.split(' ');
    if (kept) setTries(kept.filter((id) => hook.options.some((option) => option.id === id)));
  }, []);
  useLayoutEffect(() => {
    if (latest) writeWebStorage('localStorage', 'firstTries', isClosed ? null : tries.join(' '));
  }, [tries, isClosed]);

  const tryAnswer = (choice: string): void => {
    setTries([...tries, choice]);
    if (tries.length > 0) return;
    preloadComponent(loadReplay).catch(() => {});
    onAnswer();
    const given = { prompt: 'hook', choice, isRight: choice === right?.id };
    const entry = services.journal.add([{ kind: 'promptAnswered', ...given }], services.clock.now());
    // If the answer cannot be written now, it stays in the journal, and the next page tries again.
    void moveEntryToLog(services, entry);
  };

  const options = hook.options.map((option) => ({
    id: option.id,
    text: <Prose text={option.text} />,
    isRight: (option === right ? isClosed : tries.includes(option.id)) ? option === right : undefined,
    why: option === missed && (
      <Verdict key={tries.length} kind="false">
        <span class="hidden-text">Not quite. </span>
        <Prose text={option.why} />
        <span class="hidden-text">
          {option.drawing && ` The diagram now shows: ${option.drawing.meaning}`} Try again, or show the answer.
        </span>
      </Verdict>
    ),
  }));
  const outcome = <Prose as="p" class="read" text={hook.outcome} />;
  const onward = (
    <Button variant="go" href={start}>
      Start the first lesson
    </Button>
  );
  const show = (
    <Button variant="quiet" onClick={() => setShown(true)}>
      {earlier ? 'Replay' : 'Show answer'}
    </Button>
  );
  return (
    <>
      {drawing && (
        <Banner>
          <DrawingView drawing={drawing} />
        </Banner>
      )}
      <h2 class={styles.question}>
        <Prose text={hook.prompt} />
      </h2>
      {earlier ? (
        <>
          <p class="quiet">Your first answer: {options.find(({ id }) => id === answered)?.text}</p>
          {outcome}
          {onward}
        </>
      ) : (
        <AnswerButtons
          options={isClosed ? options.filter(({ isRight }) => isRight) : options}
          onTap={isClosed ? undefined : tryAnswer}
        />
      )}
      {(earlier || missed) && show}
      {isClosed && (
        <>
          {/* The options scroll out of view when the run plays, so this reason stands above the run. */}
          <div class={`stack ${styles.solved}`} ref={top}>
            <Verdict kind={isShown ? 'shown' : 'true'}>
              <strong>{isShown ? <Prose text={`The answer is “${right?.text}”.`} /> : 'Correct.'}</strong>{' '}
              <Prose text={right?.why ?? ''} />
            </Verdict>
            <Deferred load={loadReplay} props={{ run: hook.run, title: 'What happened', top, outcome }} />
          </div>
          <div class={styles.onward}>{onward}</div>
        </>
      )}
    </>
  );
}

/** Takes the focus and comes into view when it appears. */
function Verdict({ kind, children }: { readonly kind: string; readonly children: ComponentChildren }) {
  const words = useFocus<HTMLDivElement>();
  useEffect(() => bringIntoView(words.current, 'nearest'), []);
  return (
    <div data-verdict={kind} ref={words}>
      <p>{children}</p>
    </div>
  );
}
