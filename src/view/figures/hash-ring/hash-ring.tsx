import { useState } from 'preact/hooks';
import { counted } from '#base/plural.ts';
import type { HashRingBlock } from '#content/figures/hash-ring.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './hash-ring.module.css';
import { allServers, MANY_POINTS, type Rule, type Server } from './placement.ts';
import { RingPicture } from './ring-diagram.tsx';
import { changeWords, placeKeys, startingRing, toggleServer, type PlacedKey, type RingState } from './ring-state.ts';

const rules: readonly Rule[] = ['remainder', 'one-point', 'many-points'];

const ruleWords: Readonly<Record<Rule, { readonly name: string; readonly meaning: string }>> = {
  remainder: { name: 'Remainder', meaning: 'The remainder of a key’s hash determines its server.' },
  'one-point': { name: 'Ring', meaning: 'A key belongs to the next server clockwise.' },
  'many-points': { name: `Ring × ${MANY_POINTS}`, meaning: `Each server has ${MANY_POINTS} points on the ring.` },
};

/** Lets the reader add and remove servers, and shows which keys that moves under each rule. */
export function HashRing({ block }: { readonly block: HashRingBlock }) {
  const [state, setState] = useState(startingRing);
  const keys = placeKeys(block, state);
  const show = (next: RingState) => {
    const placed = placeKeys(block, next);
    const rule = next.rule === state.rule ? '' : `${ruleWords[next.rule].meaning} `;
    setState(next);
    announce(
      next === state
        ? 'The last server has to stay.'
        : `${rule}${changeWords(next, placed)} ${shareWords(next, placed)}`,
    );
  };
  const toggle = (server: Server) => show(toggleServer(state, server));
  return (
    <figure class={styles.figure} aria-label={block.title}>
      <figcaption>
        <b>{block.title}</b>
        <span class="quiet">{ruleWords[state.rule].meaning}</span>
      </figcaption>
      <RingPicture
        serverPrefix={block.serverPrefix}
        state={state}
        keys={keys}
        meaning={`A ring of keys. ${shareWords(state, keys)}`}
        onToggle={toggle}
      />
      <p class={styles.result}>{changeWords(state, keys)}</p>
      <div class={styles.servers} role="group" aria-label="Servers">
        {allServers.map((server) => {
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

function keyWords(server: Server, keys: readonly PlacedKey[]): string {
  const count = keys.filter(({ owner }) => owner === server).length;
  return counted(count, 'key');
}

const shareWords = ({ servers }: RingState, keys: readonly PlacedKey[]): string =>
  `${servers.map((server) => `${server} has ${keyWords(server, keys)}`).join(', ')}.`;
