/** How the time of a simulation becomes the time of its diagram. */
import type { Simulation } from '#content/simulations/simulation.ts';

/** The time between two moves of a script, in the diagram's units of time. */
export const TIME_UNITS_PER_MOVE = 4;
/** The longest time that a diagram covers, in its own units. The scale of a timed run is chosen to stay within it. */
const LONGEST = 400;
const MOST_UNITS_A_TICK = 10;

/** How many of the diagram's units correspond to one unit of virtual time. */
export const computeDiagramScale = ({ until }: NonNullable<Simulation['timed']>): number =>
  Math.min(MOST_UNITS_A_TICK, Math.floor((LONGEST / until) * 10) / 10);
