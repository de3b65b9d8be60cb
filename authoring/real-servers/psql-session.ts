/** A PostgreSQL connection that stays open, so that a transaction can span several commands. */
import { waitFor, type Recorder, type RunningProcess, type RealServer } from './recorder.ts';

export class PsqlSession {
  readonly #recorder: Recorder;
  readonly #who: string;
  readonly #psql: RunningProcess;

  constructor(recorder: Recorder, who: string, server: RealServer) {
    this.#recorder = recorder;
    this.#who = who;
    this.#psql = recorder.start(['psql', '-At'], server.environment);
    // Verbose errors include the SQLSTATE code, which is what applications check.
    this.#psql.writeLine('\\set VERBOSITY verbose');
  }

  /** Runs SQL, records it in the transcript, and returns the output. */
  async queryAndRecord(sql: string): Promise<string> {
    const step = this.#recorder.step({ who: this.#who, command: sql });
    const startOffset = this.#psql.getOutput().length;
    this.#psql.writeLine(`${sql};\n\\echo ${END_MARKER}`);
    const response = await waitFor(`the answer to “${sql}”`, () => {
      const output = this.#psql.getOutput().slice(startOffset);
      return output.includes(END_MARKER) ? output : null;
    });
    const lines = response.split('\n').filter((line) => line !== '' && line !== END_MARKER && !isInternalDetail(line));
    if (lines.length > 0) step.output = lines;
    return lines.join('\n');
  }
}

/** Echoed after each statement, so that we can tell when its output is complete. */
const END_MARKER = 'end-of-answer';

/** Matches the location in PostgreSQL's source code and the internal reason code, which only help its developers. */
const isInternalDetail = (line: string): boolean => /^(LOCATION|DETAIL): /.test(line);
