import type { Cell } from '#simulator/node-summary.ts';
import { hueOfTerm } from './hues.ts';
import css from './log-entry.module.css';

/** A server learns only from the leader what is committed, and forgets it in a crash. */
export const UNSURE = 'not known to be committed';

export type EntryState = 'stored' | 'committed' | typeof UNSURE | 'overwritten';

interface LogEntryCellProps {
  readonly cell: Cell;
  readonly state: EntryState;
  /** The term is written only where it changes, because the colour carries it from there. */
  readonly beginsTerm: boolean;
}

/** One entry in a table of logs, which sets its height as `--row`. */
export function LogEntryCell({ cell: { text, tag, term }, state, beginsTerm }: LogEntryCellProps) {
  const colour = term ?? tag;
  return (
    <span class={css.entry} data-hue={colour === undefined ? 'indigo' : hueOfTerm(Number(colour))} data-entry={state}>
      {tag !== undefined && beginsTerm && <small aria-hidden="true">T{tag}</small>}
      {text}
      {state !== 'stored' && <span class="hidden-text">{`${tag === undefined ? '' : `, term ${tag}`}, ${state}`}</span>}
    </span>
  );
}
