import type { AnyProtocol } from './protocol.ts';
import type { NodeState, RunConfig, World } from './world.ts';

/** How many objects `idByObject` may hold before it is emptied. */
const CACHE_SIZE = 4_000;
const MOST_KNOWN_TIMERS = 16;

/**
 * Creates short keys for worlds by interning. Each part of a world (a node's state, a packet, the history) gets an id
 * when its content is first seen, and the key consists of the ids of the parts. A move leaves most parts untouched, so
 * computing a key takes little more work than reading the parts that have changed.
 */
export function createWorldKeyFunction<P extends AnyProtocol>(config: RunConfig<P>): (world: World<P>) => string {
  const idByContent = new Map<string, number>();
  // This is only a cache, because the id depends on the content alone. Emptying it when it is full is faster than a
  // WeakMap.
  const idByObject = new Map<object, number>();

  const idOfContent = (content: string): number => {
    const known = idByContent.get(content);
    if (known !== undefined) return known;
    const id = idByContent.size;
    idByContent.set(content, id);
    return id;
  };
  /** Reads the content of each object only once, as long as the cache remembers it. */
  const cachedId =
    <Part extends object>(contentOf: (part: Part) => string) =>
    (part: Part): number => {
      const known = idByObject.get(part);
      if (known !== undefined) return known;
      const id = idOfContent(contentOf(part));
      if (idByObject.size >= CACHE_SIZE) idByObject.clear();
      idByObject.set(part, id);
      return id;
    };
  const idOf = cachedId(JSON.stringify);
  const idOfState = (state: unknown): number =>
    typeof state === 'object' && state !== null ? idOf(state) : idOfContent(JSON.stringify(state));
  /** Most moves make a new list of timers, and there are very few different ones, so a text for each would be wasted. */
  const knownTimers: NodeState<P>['timers'][] = [];
  const idOfTimers = (timers: NodeState<P>['timers']): number | string => {
    const known = knownTimers.findIndex(
      (other) =>
        other.length === timers.length &&
        other.every(
          ({ timer, least, most }, at) =>
            timer === timers[at]?.timer && least === timers[at].least && most === timers[at].most,
        ),
    );
    if (known >= 0) return known;
    return knownTimers.length < MOST_KNOWN_TIMERS ? knownTimers.push(timers) - 1 : JSON.stringify(timers);
  };
  const idOfNode = cachedId(
    ({ status, durable, volatile, timers, clock }: NodeState<P>) =>
      `${status} ${idOfState(durable)} ${idOfState(volatile)} ${idOfTimers(timers)} ${clock}`,
  );
  const idOfHistory = cachedId((history: World<P>['history']) => history.map(idOf).join());

  return ({ nodes, network, cuts, budget, requestsMade, waiting, history }) => {
    const codes: number[] = [];
    for (const node of nodes) pushCode(codes, idOfNode(node));
    pushCode(codes, idOf(budget));
    pushCode(codes, idOf(requestsMade));
    pushCode(codes, idOf(waiting));
    pushCode(codes, idOf(cuts));
    if (config.comparesHistory) pushCode(codes, idOfHistory(history));
    for (const packet of network) pushCode(codes, idOfContent(packet.key));
    return String.fromCharCode(...codes);
  };
}

/**
 * Encodes a number as characters: one if it is below 2^15, otherwise two, of which the first has its highest bit set.
 */
function pushCode(codes: number[], number: number): void {
  if (number < 0x8000) codes.push(number);
  else codes.push(0x8000 | (number >>> 15), number & 0x7fff);
}
