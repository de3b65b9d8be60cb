import type { FieldProgram } from '../systems.ts';

/** How to run one code block of a section exactly as it is printed. */
export interface CodeBlockRun {
  /** As `section-id#block-id`. */
  readonly block: string;
  /** The programs whose versions the block will name. */
  readonly programs: readonly [FieldProgram, ...FieldProgram[]];
  /**
   * Bash that sets the scene and runs the file `$BLOCK`, which holds the printed lines. It starts in an empty folder and
   * a network of its own, can use the functions of `servers.sh`, and stops at the first command that fails.
   */
  readonly script: string;
  /** What the script has to print, so that the block does what its section says. */
  readonly expectedOutput: RegExp;
}
