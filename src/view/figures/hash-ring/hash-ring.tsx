import { useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { HashRingBlock } from '#content/figures/hash-ring.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './hash-ring.module.css';
import { allRingServers, VIRTUAL_NODE_COUNT, type PlacementRule, type RingServer } from './placement.ts';
import { HashRingDiagram } from './ring-diagram.tsx';
import {
  describeRingChange,
  placeKeys,
  initialRingState,
  toggleServer,
  type PlacedKey,
  type RingState,
} from './ring-state.ts';

const placementRules: readonly PlacementRule[] = ['remainder', 'one-point', 'many-points'];

const ruleLabels: Readonly<Record<PlacementRule, { readonly name: string; readonly description: string }>> = {
  remainder: { name: 'Remainder', description: 'The remainder of a key’s hash determines its server.' },
  'one-point': { name: 'Ring', description: 'A key belongs to the next server clockwise.' },
  'many-points': {
    name: `Ring × ${VIRTUAL_NODE_COUNT}`,
    description: `Each server has ${VIRTUAL_NODE_COUNT} points on the ring.`,
  },
};

/** Lets the learner add and remove servers, and shows which keys move as a result under each placement rule. */
export function HashRing({ block }: { readonly block: HashRingBlock }) {
  const [state, setState] = useState(initialRingState);
  const keys = placeKeys(block, state);
  const updateState = (nextState: RingState) => {
    const nextKeys = placeKeys(block, nextState);
    const ruleExplanation = nextState.rule === state.rule ? '' : `${ruleLabels[nextState.rule].description} `;
    setState(nextState);
    announce(
      // `toggleServer` returns the same state if it refuses to remove the last server.
      nextState === state
        ? 'The last server has to stay.'
        : `${ruleExplanation}${describeRingChange(nextState, nextKeys)} ${describeKeyDistribution(nextState, nextKeys)}`,
    );
  };
  const handleToggle = (server: RingServer) => updateState(toggleServer(state, server));
  return (
    <figure class={styles.figure} aria-label={block.title}>
      <figcaption>
        <b>{block.title}</b>
        <span class="quiet">{ruleLabels[state.rule].description}</span>
      </figcaption>
      <HashRingDiagram
        serverPrefix={block.serverPrefix}
        state={state}
        keys={keys}
        altText={`A ring of keys. ${describeKeyDistribution(state, keys)}`}
        onToggle={handleToggle}
      />
      <p class={styles.result}>{describeRingChange(state, keys)}</p>
      <div class={styles.servers} role="group" aria-label="Servers">
        {allRingServers.map((server) => {
          const isOnRing = state.servers.includes(server);
          return (
            <button
              key={server}
              type="button"
              data-server={server}
              data-absent={!isOnRing}
              aria-disabled={(isOnRing && state.servers.length === 1) || undefined}
              onClick={() => handleToggle(server)}
            >
              <span class="hidden-text">{isOnRing ? 'Remove' : 'Add'} </span>
              <b>{server}</b> <span aria-hidden={!isOnRing}>{isOnRing ? formatKeyCount(server, keys) : 'add'}</span>
            </button>
          );
        })}
      </div>
      <div class={styles.rules} role="group" aria-label="Rule">
        {placementRules.map((rule) => (
          <Button key={rule} isPressed={rule === state.rule} onClick={() => updateState({ ...state, rule })}>
            {ruleLabels[rule].name}
          </Button>
        ))}
      </div>
    </figure>
  );
}

function formatKeyCount(server: RingServer, keys: readonly PlacedKey[]): string {
  const count = keys.filter(({ owner }) => owner === server).length;
  return formatCount(count, 'key');
}

const describeKeyDistribution = ({ servers }: RingState, keys: readonly PlacedKey[]): string =>
  `${servers.map((server) => `${server} has ${formatKeyCount(server, keys)}`).join(', ')}.`;
