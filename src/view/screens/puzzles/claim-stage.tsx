import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Claim } from '#content/puzzles/puzzle.ts';
import page from '#view/features/page/board-page.module.css';
import { buildClaimBoard } from '#view/figures/play/claim-board.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Board } from '#view/figures/stage/board.tsx';
import { PointingContext, BoardTarget, type PointingState } from '#view/figures/stage/target.tsx';
import { findBlockedRun } from '#simulation/puzzles/attempt.ts';
import { isRoundImpossible, judgeClaimAnswer } from '#simulation/puzzles/judge.ts';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { KeyHint } from '#view/ui/controls/key-hint.tsx';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { useFocus } from '#view/ui/layout/focus.ts';
import { useIsSplit } from '#view/ui/layout/use-media-query.ts';
import { BoardFooter } from './board-footer.tsx';
import css from './claim-stage.module.css';
import { FeedbackBox } from './feedback-box.tsx';
import { RoundGoal } from './round-goal.tsx';
import styles from './puzzle-screen.module.css';
import type { PuzzleStageProps } from './stage-props.ts';
import { RunHistory } from './run-history.tsx';
import { getRoundTimelineOptions } from './timeline-options.ts';
import { StateStrip } from '#view/figures/timeline/state-strip.tsx';
import { hasTimeline, orderLanes } from '#view/figures/timeline/story.ts';
import { ReplayTimeline } from '#view/figures/timeline/replay-timeline.tsx';

interface ClaimingProps extends PuzzleStageProps {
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
export function ClaimStage({ model, roundInPlay, attempt, claim, onWatch, onEnd }: ClaimingProps) {
  const { game, round } = roundInPlay;
  const telling = getRoundTimelineOptions(model.puzzle, round);
  const hasFacts = claim.facts !== undefined;
  // The answers for facts are written for the example's last position.
  const own = hasFacts ? undefined : findBlockedRun(roundInPlay, attempt);
  const { replay, state, scenery } = useMemo(() => buildClaimBoard(game, round, telling.hides, own), [game]);
  const isOnStage = hasFacts || !hasTimeline(game);
  const [miss, setMiss] = useState<Miss | null>(null);
  const isSplit = useIsSplit();
  const answer = (words: string): void => {
    const reason = judgeClaimAnswer(claim, words);
    model.apply({ kind: 'claim', reason });
    if (reason.why !== undefined) setMiss({ words, why: reason.why });
  };
  useShortcuts({
    Escape: onEnd,
    ...(hasFacts && !miss && createDigitShortcuts(claim.rules, ({ text }) => answer(text))),
  });
  const pointing: PointingState = { missed: miss?.words, onPoint: answer };
  const isRefuted = miss !== null && !isRoundImpossible(round);
  return (
    <>
      <RoundGoal
        round={round}
        note={own ? 'Your own attempt got stuck here.' : 'This example attempt gets stuck here.'}
      />
      <div class={page.board} data-diagram="board" data-table={isOnStage ? 'stage' : 'timeline'}>
        {isOnStage ? (
          <PointingContext.Provider value={hasFacts ? pointing : null}>
            <Board state={state} scenery={scenery} />
          </PointingContext.Provider>
        ) : (
          <ReplayTimeline
            {...{ game, replay, telling }}
            ending={{ state, marks: { pieces: [], meaning: 'safe' } }}
            title={own ? 'Your attempt' : 'Example attempt'}
            scrolls
          >
            <StateStrip
              state={state}
              lanes={orderLanes(state.nodes, telling)}
              setting={{ telling: { ...telling, hides: scenery.hides }, showsDisk: scenery.showsDisk }}
            />
          </ReplayTimeline>
        )}
      </div>
      <Question {...{ claim, miss, pointing, isRefuted, isSplit }} isOwn={Boolean(own)} />
      {isSplit && isOnStage && (
        <aside class={styles.history} aria-label="Messages over time">
          <RunHistory game={game} replay={replay} telling={telling} title="Example attempt" />
        </aside>
      )}
      <BoardFooter>
        {!miss && (
          <Button variant="quiet" onClick={onWatch}>
            {own ? 'Watch an example' : 'Watch the attempt'}
          </Button>
        )}
        <Button variant={miss ? 'go' : 'plain'} onClick={onEnd}>
          {miss && !isRefuted ? 'Back to the board' : 'Keep trying'}
        </Button>
      </BoardFooter>
    </>
  );
}

interface QuestionProps {
  readonly claim: Claim;
  readonly miss: Miss | null;
  readonly pointing: PointingState;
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
          <FeedbackBox isRight={false}>{verdict}</FeedbackBox>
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
              <BoardTarget key={text} words={text}>
                {text}
                <KeyHint name={index + 1} />
              </BoardTarget>
            ))}
          </div>
        </PointingContext.Provider>
      ) : (
        <div class={css.options}>
          <AnswerButtons options={options} onTap={miss ? undefined : pointing.onPoint} />
        </div>
      )}
    </>
  );
}
