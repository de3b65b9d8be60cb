/** A set-up as the text of a link, and back. Short, and readable by whoever gets it: `protocol=raft&size=5&loss=0.1`. */
import type { NetworkFault } from '#simulation/simulator/schedule-options.ts';
import {
  labFaultKinds,
  labLimits,
  MAX_LAB_FAULTS,
  type Intervention,
  type LabFault,
  type LabSettings,
  type SharedPosition,
  type NumericRange,
} from './lab-settings.ts';

/** A script has no more moves. */
const MOST_LISTED = 300;

export function serialiseLabSettings(settings: LabSettings): string {
  const { protocol, broken, size, options, seed, latency, loss, duplication, thinkTime } = settings;
  const { clients, rounds, clockRates, faults, requests, names, ask, time, position, change, changed } = settings;
  const parts: readonly (readonly [name: string, value: string | number | undefined])[] = [
    ['protocol', protocol],
    ['without', broken],
    ['size', size],
    ['options', options && JSON.stringify(options)],
    ['seed', seed],
    ['latency', latency?.join('-')],
    ['loss', loss],
    ['copies', duplication],
    ['think', thinkTime?.join('-')],
    ['clients', clients],
    ['rounds', rounds],
    ['clocks', clockRates?.join('-')],
    ['faults', faults?.map(faultText).join('_')],
    ['requests', requests && JSON.stringify(requests)],
    ['names', names && JSON.stringify(names)],
    ['ask', ask],
    ['time', position && time],
    ['at', position && positionText(position)],
    ['change', change?.id],
    ['joins', change?.joins.join('-') || undefined],
    ['changed-time', changed?.time],
    ['changed-at', changed?.position && positionText(changed.position)],
  ];
  return parts
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`]))
    .join('&');
}

/** `undefined` where the parts of the link name no protocol. What they say and is no setting is left out. */
export function parseLabSettings(parts: { get(name: string): string | null }): LabSettings | undefined {
  const read = <Value>(name: string, parse: (value: string) => Value | undefined): Value | undefined => {
    const value = parts.get(name);
    return value === null ? undefined : parse(value);
  };
  const protocol = parts.get('protocol');
  if (protocol === null || protocol === '') return undefined;
  const byHand = parts.get('hand');
  const settings = {
    protocol,
    broken: read('without', (value) => value || undefined),
    size: read('size', whole([1, 99])),
    options: read('options', jsonObject),
    seed: read('seed', whole(labLimits.seed)) ?? 1,
    latency: read('latency', span(labLimits.latency)),
    loss: read('loss', number(labLimits.share)),
    duplication: read('copies', number(labLimits.share)),
    thinkTime: read('think', span(labLimits.thinkTime)),
    clients: read('clients', whole(labLimits.clients)),
    // When links had `hand`, clients made their requests only once unless the link said otherwise.
    rounds: read('rounds', whole(labLimits.rounds)) ?? (byHand ? 1 : undefined),
    clockRates: read('clocks', (value) => allOf(value.split('-'), number(labLimits.clockRate))),
    faults: read('faults', (value) =>
      value === '' ? [] : allOf(value.split('_').slice(0, MAX_LAB_FAULTS), (each) => faultIn(each)),
    ),
    requests: read('requests', jsonList(Array.isArray)),
    names: read('names', jsonList(isText)),
    ask: parts.get('ask') ?? undefined,
    time: read('time', number(labLimits.at)),
    position: byHand ? (handPositionIn(byHand) ?? unreadable) : read('at', (value) => positionIn(value) ?? unreadable),
    change: read('change', (id) => ({
      id,
      joins: read('joins', (value) => allOf(value.split('-'), whole([0, 99]))) ?? [],
    })),
    changed: read('changed-at', (value) => ({
      position: positionIn(value) ?? unreadable,
      time: read('changed-time', number(labLimits.at)),
    })),
    script: read('script', jsonList(isText)),
    told: read('told', jsonList(isToldFault)),
  };
  return Object.fromEntries(
    Object.entries(settings).filter(([, value]) => value !== undefined),
  ) as unknown as LabSettings;
}

/**
 * `120.9f86d081`, or if the reader has made a move after 40 others, and has stopped the loss of messages after 95,
 * `120.9f86d081.40~3_95~loss`.
 */
const positionText = ({ steps, end, made }: SharedPosition): string =>
  [steps, end, ...(made.length > 0 ? [made.map(interventionText).join('_')] : [])].join('.');

const interventionText = (each: Intervention): string =>
  `${each.after}~${'index' in each ? each.index : each.repaired}`;

function positionIn(text: string): SharedPosition | undefined {
  const {
    steps,
    end = '',
    list,
  } = /^(?<steps>\d{1,7})\.(?<end>[0-9a-f]{8})(?:\.(?<list>[\w~]+))?$/.exec(text)?.groups ?? {};
  if (steps === undefined) return undefined;
  const made = allOf((list?.split('_') ?? []).slice(0, MOST_LISTED), interventionIn);
  return made && { steps: Number(steps), end, made };
}

/** `lab.raft.0-14.f3aca335`: the first release wrote only the moves that were made by hand, all from the start. */
function handPositionIn(text: string): SharedPosition | undefined {
  // The list has at most 500 moves: the first, and 499 more.
  const { list, end = '' } =
    /^lab\.[a-z0-9-]+\.(?<list>\d{1,4}(?:-\d{1,4}){0,499})\.(?<end>[0-9a-f]{8})$/.exec(text)?.groups ?? {};
  return list === undefined
    ? undefined
    : { steps: 0, end, made: list.split('-').map((index) => ({ after: 0, index: Number(index) })) };
}

/** No run ends in this position, so the lab says that it cannot follow the link. */
const unreadable: SharedPosition = { steps: 0, end: '', made: [] };

function interventionIn(text: string): Intervention | undefined {
  const { after, index, repaired } =
    /^(?<after>\d{1,7})~(?:(?<index>\d{1,4})|(?<repaired>loss|duplication))$/.exec(text)?.groups ?? {};
  if (after === undefined) return undefined;
  return { after: Number(after), ...(repaired ? { repaired: repaired as NetworkFault } : { index: Number(index) }) };
}

/** `400~crash~0`, `800~cut~0~1`: none of its signs is written otherwise in an address. */
const faultText = ({ at, kind, node, other }: LabFault): string =>
  [at, kind, node, ...(other === undefined ? [] : [other])].join('~');

function faultIn(text: string): LabFault | undefined {
  const [atText = '', kindText, nodeText = '', otherText] = text.split('~');
  const at = number(labLimits.at)(atText);
  const kind = labFaultKinds.find((each) => each === kindText);
  const node = whole([0, 99])(nodeText);
  if (at === undefined || kind === undefined || node === undefined) return undefined;
  if (otherText === undefined) return { at, kind, node };
  const other = whole([0, 99])(otherText);
  return other === undefined || other === node ? undefined : { at, kind, node, other };
}

/** A number between two others. */
const number =
  ([least, most]: NumericRange) =>
  (text: string): number | undefined => {
    const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
    return value >= least && value <= most ? value : undefined;
  };

const whole =
  (range: NumericRange) =>
  (text: string): number | undefined => {
    const value = number(range)(text);
    return value !== undefined && Number.isInteger(value) ? value : undefined;
  };

const span =
  (range: NumericRange) =>
  (text: string): NumericRange | undefined => {
    const [least, most, ...rest] = text.split('-').map(number(range));
    return least === undefined || most === undefined || rest.length > 0 || least > most ? undefined : [least, most];
  };

function allOf<Value>(
  texts: readonly string[],
  parse: (text: string) => Value | undefined,
): readonly Value[] | undefined {
  const values = texts.map(parse);
  return values.every((value) => value !== undefined) ? values : undefined;
}

function jsonObject(text: string): Readonly<Record<string, unknown>> | undefined {
  const value = parsed(text);
  return isObject(value) ? { ...value } : undefined;
}

/** A list of nothing else, and no longer than anybody writes. */
const jsonList =
  (isOne: (value: unknown) => boolean) =>
  (text: string): readonly unknown[] | undefined => {
    const value = parsed(text);
    return Array.isArray(value) && value.length <= MOST_LISTED && value.every(isOne) ? value : undefined;
  };

const isText = (value: unknown): boolean => typeof value === 'string';

const isToldFault = (value: unknown): boolean =>
  isObject(value) &&
  'at' in value &&
  number(labLimits.at)(String(value.at)) !== undefined &&
  'move' in value &&
  isText(value.move);

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
