/** The failures that a design model can simulate. Each counts as one fault, however many servers it affects. */

export const faultKinds = [
  'crash',
  'powerLoss',
  'lostDisk',
  'pause',
  'cut',
  'lostMessage',
  'skewedClock',
  'cancelledWait',
  'lostZone',
] as const;

export type FaultKind = (typeof faultKinds)[number];

export const isFaultKind = (kind: string): kind is FaultKind => (faultKinds as readonly string[]).includes(kind);

/** The most faults that a search allows in one run. At most one of them is a lost zone. */
export const MAX_SEARCH_FAULTS = 3;

export const faultNames: Readonly<Record<FaultKind, string>> = {
  crash: 'a crash',
  powerLoss: 'a power failure',
  lostDisk: 'a lost disk',
  pause: 'a long pause',
  cut: 'a network partition',
  lostMessage: 'a lost message',
  skewedClock: 'a skewed clock',
  cancelledWait: 'a cancelled wait for a replica',
  lostZone: 'a lost zone',
};

export const faultPlurals: Readonly<Record<FaultKind, string>> = {
  crash: 'crashes',
  powerLoss: 'power failures',
  lostDisk: 'lost disks',
  pause: 'long pauses',
  cut: 'network partitions',
  lostMessage: 'lost messages',
  skewedClock: 'skewed clocks',
  cancelledWait: 'cancelled waits for a replica',
  lostZone: 'lost zones',
};
