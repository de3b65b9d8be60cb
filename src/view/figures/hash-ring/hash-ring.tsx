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

const rules: readonly PlacementRule[] = ['remainder', 'one-point', 'many-points'];

const ruleWords: Readonly<Record<PlacementRule, { readonly name: string; readonly meaning: string }>> = {
  remainder: { name: 'Remainder', meaning: 'The remainder of a key’s hash determines its server.' },
  'one-point': { name: 'Ring', meaning: 'A key belongs to the next server clockwise.' },
  'many-points': {
    name: `Ring × ${VIRTUAL_NODE_COUNT}`,
    meaning: `Each server has ${VIRTUAL_NODE_COUNT} points on the ring.`,
  },
};

/** Lets the reader add and remove servers, and shows which keys that moves under each rule. */
export function HashRing({ block }: { readonly block: HashRingBlock }) {
  const [state, setState] = useState(initialRingState);
  const keys = placeKeys(block, state);
  const show = (next: RingState) => {
    const placed = placeKeys(block, next);
    const rule = next.rule === state.rule ? '' : `${ruleWords[next.rule].meaning} `;
    setState(next);
    announce(
      next === state
        ? 'The last server has to stay.'
        : `${rule}${describeRingChange(next, placed)} ${shareWords(next, placed)}`,
    );
  };
  const toggle = (server: RingServer) => show(toggleServer(state, server));
  return (
    <figure class={styles.figure} aria-label={block.title}>
      <figcaption>
        <b>{block.title}</b>
        <span class="quiet">{ruleWords[state.rule].meaning}</span>
      </figcaption>
      <HashRingDiagram
        serverPrefix={block.serverPrefix}
        state={state}
        keys={keys}
        meaning={`A ring of keys. ${shareWords(state, keys)}`}
        onToggle={toggle}
      />
      <p class={styles.result}>{describeRingChange(state, keys)}</p>
      <div class={styles.servers} role="group" aria-label="Servers">
        {allRingServers.map((server) => {
          const isIn = state.servers.includes(server);
          return (
            <button
              key={server}
              type="button"
              data-server={server}
              data-absent={!isIn}
              aria-disabled={(isIn && state.servers.length === 1) || undefined}
              onClick={() => toggle(server)}
            >
              <span class="hidden-text">{isIn ? 'Remove' : 'Add'} </span>
              <b>{server}</b> <span aria-hidden={!isIn}>{isIn ? keyWords(server, keys) : 'add'}</span>
            </button>
          );
        })}
      </div>
      <div class={styles.rules} role="group" aria-label="Rule">
        {rules.map((rule) => (
          <Button key={rule} isPressed={rule === state.rule} onClick={() => show({ ...state, rule })}>
            {ruleWords[rule].name}
          </Button>
        ))}
      </div>
    </figure>
  );
}

function keyWords(server: RingServer, keys: readonly PlacedKey[]): string {
  const count = keys.filter(({ owner }) => owner === server).length;
  return formatCount(count, 'key');
}

const shareWords = ({ servers }: RingState, keys: readonly PlacedKey[]): string =>
  `${servers.map((server) => `${server} has ${keyWords(server, keys)}`).join(', ')}.`;
