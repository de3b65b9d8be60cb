import type { AnyProtocol } from './protocol.ts';
import type { NodeState, RunConfig, World } from './world.ts';

/** `idByObject` is cleared when it reaches this size. */
const MAX_CACHED_OBJECTS = 4_000;
/** Timer lists are looked up by linear search, so only this many get an ID. The rest are serialised as JSON. */
const MAX_INTERNED_TIMER_LISTS = 16;

/**
 * Returns a function that computes a short key for a world, using interning. Each part of a world (a node's state, a
 * packet, the history) gets an ID when its content is first seen, and the key is made up of those IDs. A move leaves
 * most parts untouched, so computing a key costs little more than serialising the parts that changed.
 */
export function createWorldKeyFunction<P extends AnyProtocol>(config: RunConfig<P>): (world: World<P>) => string {
  const idByContent = new Map<string, number>();
  // This is only a cache, because an ID depends on the content alone. Clearing a Map when it's full is faster than
  // using a WeakMap.
  const idByObject = new Map<object, number>();

  const internContent = (content: string): number => {
    const existingId = idByContent.get(content);
    if (existingId !== undefined) return existingId;
    const id = idByContent.size;
    idByContent.set(content, id);
    return id;
  };
  /** Creates an interning function that only serialises each object once, as long as the object stays in the cache. */
  const createInterner =
    <Part extends object>(serialise: (part: Part) => string) =>
    (part: Part): number => {
      const cachedId = idByObject.get(part);
      if (cachedId !== undefined) return cachedId;
      const id = internContent(serialise(part));
      if (idByObject.size >= MAX_CACHED_OBJECTS) idByObject.clear();
      idByObject.set(part, id);
      return id;
    };
  const internObject = createInterner(JSON.stringify);
  const internState = (state: unknown): number =>
    typeof state === 'object' && state !== null ? internObject(state) : internContent(JSON.stringify(state));
  /**
   * The distinct timer lists seen so far, whose indexes are their IDs. Most moves create a new list object, but there
   * are very few distinct lists, so comparing them is cheaper than serialising each one.
   */
  const timerLists: NodeState<P>['timers'][] = [];
  const internTimers = (timers: NodeState<P>['timers']): number | string => {
    const listIndex = timerLists.findIndex(
      (timerList) =>
        timerList.length === timers.length &&
        timerList.every(
          ({ timer, least, most }, index) =>
            timer === timers[index]?.timer && least === timers[index].least && most === timers[index].most,
        ),
    );
    if (listIndex >= 0) return listIndex;
    return timerLists.length < MAX_INTERNED_TIMER_LISTS ? timerLists.push(timers) - 1 : JSON.stringify(timers);
  };
  const internNode = createInterner(
    ({ status, durable, volatile, timers, clock }: NodeState<P>) =>
      `${status} ${internState(durable)} ${internState(volatile)} ${internTimers(timers)} ${clock}`,
  );
  const internHistory = createInterner((history: World<P>['history']) => history.map(internObject).join());

  return ({ nodes, network, cuts, budget, requestsMade, waiting, history }) => {
    const charCodes: number[] = [];
    for (const node of nodes) pushEncodedId(charCodes, internNode(node));
    pushEncodedId(charCodes, internObject(budget));
    pushEncodedId(charCodes, internObject(requestsMade));
    pushEncodedId(charCodes, internObject(waiting));
    pushEncodedId(charCodes, internObject(cuts));
    if (config.comparesHistory) pushEncodedId(charCodes, internHistory(history));
    for (const packet of network) pushEncodedId(charCodes, internContent(packet.key));
    return String.fromCharCode(...charCodes);
  };
}

/** Encodes an ID as UTF-16 code units: one if it's below 2^15, and otherwise two, with the first one's top bit set. */
function pushEncodedId(charCodes: number[], id: number): void {
  if (id < 0x8000) charCodes.push(id);
  else charCodes.push(0x8000 | (id >>> 15), id & 0x7fff);
}
