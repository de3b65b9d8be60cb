import { useEffect, useRef } from 'preact/hooks';
import type { ProvenRound } from '#content/compiled.ts';
import { StopButton } from '#view/figures/proof/proof-panel.tsx';
import { formatLargeCount } from '#view/figures/proof/proof-text.ts';
import { useProof } from '#view/figures/proof/use-proof.ts';
import { MAX_PROOF_STATES } from '#simulation/puzzles/prove.ts';
import type { ProofOutcome } from '#device/services/simulation/search-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { SIMULATOR_CAVEAT, describeProofOutcome } from '../puzzle-messages.ts';
import styles from './round-details.module.css';

interface ProofSectionProps {
  /** `truth` is the solver's stored result for reaching `goal` in `system`. */
  readonly round: Pick<ProvenRound, 'truth' | 'system' | 'goal'>;
  /** Names what the search looks for, such as "the goal". */
  readonly targetLabel?: string;
  /** Whether to start rerunning the proof on this device straight away. */
  readonly shouldAutoStart: boolean;
}

/** Shows the stored proof, and lets the player rerun the same search on this device. */
export function ProofSection({ round, targetLabel = 'the goal', shouldAutoStart }: ProofSectionProps) {
  const { truth, system, goal } = round;
  const { searches } = useServices();
  const { proof, start, stop } = useProof<ProofOutcome>(
    (options) => searches.prove({ system, goal, limit: MAX_PROOF_STATES }, options),
    (outcome, stateCount) => describeProofOutcome(outcome, stateCount, targetLabel),
  );
  const startButtonRef = useRef<HTMLElement>(null);
  const isRunning = proof.kind === 'running';
  useEffect(() => {
    if (shouldAutoStart) void start();
  }, [shouldAutoStart]);
  return (
    <section class="stack" aria-busy={isRunning} aria-labelledby="proof">
      <h2 id="proof">Proof</h2>
      <StoredProof truth={truth} targetLabel={targetLabel} />
      {isRunning && (
        <>
          <progress class={styles.progress} max={truth.states} value={proof.states} aria-label="States searched" />
          <p class="quiet">
            Rechecking on this device: {formatLargeCount(proof.states, 'position')} so far, up to{' '}
            {formatLargeCount(proof.depth, 'move')} from the start.
          </p>
        </>
      )}
      {proof.kind === 'ended' && (
        <p class={styles.verdict}>
          {describeProofOutcome(proof.outcome, proof.stateCount, targetLabel)}
          {proof.outcome.kind === 'impossible' &&
            truth.kind === 'impossible' &&
            proof.outcome.digest !== truth.digest &&
            ' But these positions don’t match the proof above.'}
        </p>
      )}
      <div class="buttons">
        <Button isDisabled={isRunning} onClick={() => void start()} elementRef={startButtonRef}>
          {proof.kind === 'ended' ? 'Prove it again' : 'Prove it on this device'}
        </Button>
        {isRunning && <StopButton onClick={stop} nextFocusRef={startButtonRef} />}
      </div>
      <p class="quiet">{SIMULATOR_CAVEAT}</p>
    </section>
  );
}

function StoredProof({ truth, targetLabel }: { readonly truth: ProvenRound['truth']; readonly targetLabel: string }) {
  if (truth.kind === 'possible') {
    return (
      <p>
        The solver tried every one-move sequence, then every two-move sequence, and so on. After{' '}
        {formatLargeCount(truth.states, 'position')} it reached {targetLabel} in {formatLargeCount(truth.par, 'move')},
        so there’s no shorter solution.
      </p>
    );
  }
  return (
    <>
      <p>
        The solver tried every move in every position. It found {formatLargeCount(truth.states, 'position')}, up to{' '}
        {formatLargeCount(truth.depth, 'move')} from the start, and {targetLabel} isn’t among them.
      </p>
      <p class="quiet">Search limits: {truth.bounds.join(', ')}.</p>
    </>
  );
}
