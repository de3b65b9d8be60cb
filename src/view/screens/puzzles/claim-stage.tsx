import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Claim } from '#content/puzzles/puzzle.ts';
import page from '#view/features/page/board-page.module.css';
import { claimBoard } from '#view/figures/play/claim-board.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Board } from '#view/figures/stage/board.tsx';
import { PointingContext, Target, type Pointing } from '#view/figures/stage/target.tsx';
import { blockedRun } from '#simulation/puzzles/attempt.ts';
import { isClaimRight, reasonFor } from '#simulation/puzzles/judge.ts';
import { TryList } from '#view/ui/answers/answer-buttons.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { KeyHint } from '#view/ui/controls/key-hint.tsx';
import { digitKeys, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { useFocus } from '#view/ui/layout/focus.ts';
import { useIsSplit } from '#view/ui/layout/use-media-query.ts';
import { BoardFoot } from './board-footer.tsx';
import css from './claim-stage.module.css';
import { Feedback } from './feedback-box.tsx';
import { Goal } from './round-goal.tsx';
import styles from './puzzle-screen.module.css';
import type { StageProps } from './stage-props.ts';
import { RunHistory } from './run-history.tsx';
import { roundTelling } from './timeline-options.ts';
import { Present } from '#view/figures/timeline/state-strip.tsx';
import { hasTimeline, lanesOf } from '#view/figures/timeline/story.ts';
import { TimelineOfRun } from '#view/figures/timeline/replay-timeline.tsx';

interface ClaimingProps extends StageProps {
  readonly claim: Claim;
  readonly onWatch: () => void;
  /** Returns to the player’s own position, either after a wrong answer or without any. */
  readonly onEnd: () => void;
}

/** A wrong answer, by the words of its target. */
interface Miss {
  readonly words: string;
  readonly why: string;
}

/**
 * Shows where the player's attempt or the example ends, and asks what stands in its way. Until the player has answered,
 * nothing here depends on whether the round can be solved.
 */
export function Claiming({ model, roundInPlay, attempt, claim, onWatch, onEnd }: ClaimingProps) {
  const { game, round } = roundInPlay;
  const telling = roundTelling(model.puzzle, round);
  const hasFacts = claim.facts !== undefined;
  // The answers for facts are written for the example's last position.
  const own = hasFacts ? undefined : blockedRun(roundInPlay, attempt);
  const { replay, state, scenery } = useMemo(() => claimBoard(game, round, telling.hides, own), [game]);
  const isOnStage = hasFacts || !hasTimeline(game);
  const [miss, setMiss] = useState<Miss | null>(null);
  const isSplit = useIsSplit();
  const answer = (words: string): void => {
    const reason = reasonFor(claim, words);
    model.apply({ kind: 'claim', reason });
    if (reason.why !== undefined) setMiss({ words, why: reason.why });
  };
  useShortcuts({ Escape: onEnd, ...(hasFacts && !miss && digitKeys(claim.rules, ({ text }) => answer(text))) });
  const pointing: Pointing = { missed: miss?.words, onPoint: answer };
  const isRefuted = miss !== null && !isClaimRight(round);
  return (
    <>
      <Goal round={round} note={own ? 'Your own attempt got stuck here.' : 'This example attempt gets stuck here.'} />
      <div class={page.board} data-diagram="board" data-table={isOnStage ? 'stage' : 'timeline'}>
        {isOnStage ? (
          <PointingContext.Provider value={hasFacts ? pointing : null}>
            <Board state={state} scenery={scenery} />
          </PointingContext.Provider>
        ) : (
          <TimelineOfRun
            {...{ game, replay, telling }}
            ending={{ state, marks: { pieces: [], meaning: 'safe' } }}
            title={own ? 'Your attempt' : 'Example attempt'}
            scrolls
          >
            <Present
              state={state}
              lanes={lanesOf(state.nodes, telling)}
              setting={{ telling: { ...telling, hides: scenery.hides }, showsDisk: scenery.showsDisk }}
            />
          </TimelineOfRun>
        )}
      </div>
      <Question {...{ claim, miss, pointing, isRefuted, isSplit }} isOwn={Boolean(own)} />
      {isSplit && isOnStage && (
        <aside class={styles.history} aria-label="Messages over time">
          <RunHistory game={game} replay={replay} telling={telling} title="Example attempt" />
        </aside>
      )}
      <BoardFoot>
        {!miss && (
          <Button variant="quiet" onClick={onWatch}>
            {own ? 'Watch an example' : 'Watch the attempt'}
          </Button>
        )}
        <Button variant={miss ? 'go' : 'plain'} onClick={onEnd}>
          {miss && !isRefuted ? 'Back to the board' : 'Keep trying'}
        </Button>
      </BoardFoot>
    </>
  );
}

interface QuestionProps {
  readonly claim: Claim;
  readonly miss: Miss | null;
  readonly pointing: Pointing;
  /** Whether the board shows the player's own attempt. */
  readonly isOwn: boolean;
  readonly isRefuted: boolean;
  readonly isSplit: boolean;
}

function Question({ claim, miss, pointing, isOwn, isRefuted, isSplit }: QuestionProps): VNode {
  const hasFacts = claim.facts !== undefined;
  const said = useFocus<HTMLParagraphElement>(miss ?? true);
  const verdict = miss && (
    <p ref={said}>
      <strong>{isRefuted ? 'No, it can be done.' : 'That’s not the obstacle.'}</strong> <Prose text={miss.why} />
    </p>
  );
  const options = claim.rules.map(({ text }) => ({
    id: text,
    text,
    ...(text === miss?.words && { isRight: false, why: <div data-verdict="false">{verdict}</div> }),
  }));
  return (
    <>
      {miss && hasFacts && (
        <div class={css.said} data-verdict="false">
          <Feedback isRight={false}>{verdict}</Feedback>
        </div>
      )}
      {(!miss || (isSplit && !hasFacts)) && (
        <p class={css.said} ref={miss ? null : said}>
          {isOwn ? 'You’re saying that every other attempt fails too.' : <Prose text={claim.caption} />}{' '}
          <b>{hasFacts ? 'Tap the fact or the rule that stands in the way.' : 'Which rule stands in the way?'}</b>
          {hasFacts && <span class="hidden-text"> The facts come before this question, and the rules after it.</span>}
        </p>
      )}
      {hasFacts ? (
        <PointingContext.Provider value={pointing}>
          <div class={css.rules} role="group" aria-label="The rules">
            {claim.rules.map(({ text }, index) => (
              <Target key={text} words={text}>
                {text}
                <KeyHint name={index + 1} />
              </Target>
            ))}
          </div>
        </PointingContext.Provider>
      ) : (
        <div class={css.options}>
          <TryList options={options} onTap={miss ? undefined : pointing.onPoint} />
        </div>
      )}
    </>
  );
}
