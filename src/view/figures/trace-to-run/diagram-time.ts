/** Converts simulation time to diagram time. */
import type { Simulation } from '#content/simulations/simulation.ts';

/** The time between two moves of a script, in diagram units. */
export const TIME_UNITS_PER_MOVE = 4;
/** The longest time that a diagram covers, in diagram units. A timed run is scaled to stay within it. */
const MAX_DIAGRAM_DURATION = 400;
/** The largest scale, in diagram units per unit of virtual time. */
const MAX_UNITS_PER_TICK = 10;

/** Returns the number of diagram units per unit of virtual time, rounded down to one decimal place. */
export const computeDiagramScale = ({ until }: NonNullable<Simulation['timed']>): number =>
  Math.min(MAX_UNITS_PER_TICK, Math.floor((MAX_DIAGRAM_DURATION / until) * 10) / 10);
