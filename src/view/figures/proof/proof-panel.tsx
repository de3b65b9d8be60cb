import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { Simulation } from '#content/simulations/simulation.ts';
import type { SearchOutcome } from '#device/services/simulation/search-service.ts';
import type { ProtocolSearchRequest } from '#device/workers/protocol-search.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { StepList } from '#view/figures/run-player/step-list.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { MAX_DEVICE_SEARCH_WORLDS, listFigureMoves } from './figure-question.ts';
import styles from './proof-panel.module.css';
import { formatLargeCount, describeSearchOutcome } from './proof-text.ts';
import { findStoredAnswer, type StoredAnswer } from './stored-answer.ts';
import { useProof } from './use-proof.ts';

interface ProofPanelProps {
  /** The cluster that the figure runs. It must not change while the panel is shown. */
  readonly question: Omit<ProtocolSearchRequest, 'limit'> & Simulation;
}

/**
 * Asks a question about every possible order of events, and answers it by trying them all. The search is only loaded
 * when the learner starts it. If it's too large for a phone, a precomputed answer is used.
 */
export function ProofPanel({ question }: ProofPanelProps) {
  const { searches } = useServices();
  const { protocol } = question;
  const storedAnswer = findStoredAnswer(question);
  const { proof, start, stop } = useProof<SearchOutcome | StoredAnswer>(
    async (options) =>
      storedAnswer ??
      searches.run({ ...question, shown: listFigureMoves(question), limit: MAX_DEVICE_SEARCH_WORLDS }, options),
    describeSearchOutcome,
  );
  const startButtonRef = useRef<HTMLElement>(null);
  const isRunning = proof.kind === 'running';
  return (
    <div class={styles.proof} role="group" aria-label="Every order" aria-busy={isRunning}>
      <p class={styles.note}>
        This was one order of events.{' '}
        {storedAnswer ? 'The solver checked the others ahead of time.' : 'Your device can try all of them.'}
      </p>
      <div class={classNames('buttons', styles.buttons)}>
        <Button isDisabled={isRunning} onClick={() => void start()} elementRef={startButtonRef}>
          {getProofQuestionText(protocol)}
        </Button>
        {isRunning && <StopButton onClick={stop} nextFocusRef={startButtonRef} />}
      </div>
      {isRunning && (
        <p class={styles.note}>
          {proof.states === 0
            ? 'Searching.'
            : `Searching: ${formatLargeCount(proof.states, 'world')} so far, ${formatLargeCount(proof.depth, 'move')} deep.`}
        </p>
      )}
      {proof.kind === 'ended' && <Outcome outcome={proof.outcome} timerFiringCount={countTimerFirings(question)} />}
    </div>
  );
}

interface StopButtonProps {
  readonly onClick: () => void;
  /** The element to focus if this button has the focus when it unmounts. */
  readonly nextFocusRef: { readonly current: HTMLElement | null };
}

export function StopButton({ onClick, nextFocusRef }: StopButtonProps) {
  const buttonRef = useRef<HTMLElement>(null);
  useLayoutEffect(
    () => () => {
      if (document.activeElement === buttonRef.current) nextFocusRef.current?.focus({ preventScroll: true });
    },
    [],
  );
  return (
    <Button onClick={onClick} elementRef={buttonRef}>
      Stop
    </Button>
  );
}

/** Counts the script lines in which a timer fires. A timed run has no script, so its count is 0. */
const countTimerFirings = ({ moves = [] }: Simulation): number =>
  moves.filter((move) => move.endsWith(' fires')).length;

interface OutcomeProps {
  readonly outcome: SearchOutcome | StoredAnswer;
  /** How many times timers fire in the figure. */
  readonly timerFiringCount: number;
}

function Outcome({ outcome, timerFiringCount }: OutcomeProps) {
  return (
    <>
      <p class={styles.verdict}>{describeSearchOutcome(outcome)}</p>
      {outcome.kind === 'found' && (
        <Disclosure summary="How it happens">
          {outcome.missing !== undefined && <p>One rule is missing: {outcome.missing}</p>}
          {outcome.moves.length > 0 && <StepList steps={outcome.moves} current={null} label="Shortest sequence" />}
          <p>
            This breaks “{outcome.invariant}”: {outcome.why}.
          </p>
        </Disclosure>
      )}
      {outcome.kind === 'holds' && (
        <Disclosure summary="What was searched">
          <p>
            The solver checked all {formatLargeCount(outcome.states, 'world')} that can be reached, up to{' '}
            {formatLargeCount(outcome.depth, 'move')} deep. It allowed: {outcome.bounds.join(', ')}.
          </p>
          {'notes' in outcome && outcome.notes.map((note) => <p key={note}>{note}</p>)}
          {timerFiringCount > (outcome.firings ?? Infinity) && (
            <p>
              Timers fire {formatCount(timerFiringCount, 'time')} in the run above, which is more than the solver
              allowed.
            </p>
          )}
          <p>
            These rules hold in all of them: {outcome.invariants.map((name) => `“${name}”`).join(', ')}.
            {outcome.digest && (
              <>
                {' '}
                The digest of the search is <code>{outcome.digest}</code>.
              </>
            )}
          </p>
        </Disclosure>
      )}
      {outcome.kind === 'unknown' && (
        <Disclosure summary="What was searched">
          <p>The solver gave up after {formatLargeCount(outcome.states, 'world')}, without finding a broken rule.</p>
        </Disclosure>
      )}
    </>
  );
}

/**
 * The question that an exhaustive search answers for each protocol: can its main invariant be violated? The questions
 * aren't in the protocols' own folders, because the page shows them before it loads any protocol.
 */
const questionsByProtocol: Readonly<Record<string, string>> = {
  'busy-server': 'Can the shop waste work on a customer who has left?',
  clocks: 'Can an effect be sorted before its cause?',
  'etcd-watch': 'Can a client that is up to date miss the latest value?',
  gossip: 'Can the rumour die before everyone has heard it?',
  heartbeats: 'Can a live node be suspected?',
  'kubernetes-lease': 'Can two copies win the same takeover?',
  'kubernetes-replica-set': 'Can there be one pod too many?',
  'last-writer-wins': 'Can a write lose to a value that its writer had already read?',
  'lease-lock': 'Can a late write land after a newer one?',
  'or-set': 'Can two copies differ after the same updates?',
  outbox: 'Can an order be forgotten, or packed twice?',
  paxos: 'Can two different values be chosen?',
  'primary-backup': 'Can an acknowledged write be lost?',
  'quorum-register': 'Can a read return an out-of-date value?',
  raft: 'Can a committed entry be lost?',
  'request-response': 'Can the customer be charged twice?',
  'shared-text': 'Can two copies differ after the same changes?',
  'split-link': 'Can a read return an out-of-date value?',
  'two-phase-commit': 'Can one commit while another aborts?',
  'two-phase-set': 'Can two copies differ after the same updates?',
  'two-versions': 'Can a change be lost after it was saved?',
  'version-vectors': 'Can a write be lost before anyone has read it?',
};

/** Returns a protocol's question, or a generic one if it doesn't have its own. */
export const getProofQuestionText = (protocol: string): string =>
  questionsByProtocol[protocol] ?? 'Can another order of events break a rule?';
