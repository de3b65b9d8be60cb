import type { ProgramName } from '../systems.ts';

/** Describes how to run one of a section's code blocks exactly as it's printed. */
export interface CodeBlockRun {
  /** The block's reference, as `section-id#block-id`. */
  readonly block: string;
  /** The programs whose versions are recorded in the block's `checked` field. */
  readonly programs: readonly [ProgramName, ...ProgramName[]];
  /**
   * A Bash script that sets up the test and runs the file `$BLOCK`, which contains the printed lines. It starts in an
   * empty folder with its own network, can use the functions in `servers.sh`, and stops at the first command that
   * fails.
   */
  readonly script: string;
  /** The output that shows that the block does what its section claims. */
  readonly expectedOutput: RegExp;
}
