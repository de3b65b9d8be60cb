/** A connection to PostgreSQL that stays open, so that a transaction can go on from one command to the next. */
import { waitFor, type Recorder, type RunningProcess, type FieldServer } from './recorder.ts';

export class PsqlSession {
  readonly #recorder: Recorder;
  readonly #who: string;
  readonly #psql: RunningProcess;

  constructor(recorder: Recorder, who: string, at: FieldServer) {
    this.#recorder = recorder;
    this.#who = who;
    this.#psql = recorder.start(['psql', '-At'], at.environment);
    // This shows the code of an error, which is what programs look at.
    this.#psql.type('\\set VERBOSITY verbose');
  }

  /** Runs SQL that becomes part of the transcript, and returns what was answered. */
  async type(sql: string): Promise<string> {
    const step = this.#recorder.step({ who: this.#who, command: sql });
    const before = this.#psql.printed().length;
    this.#psql.type(`${sql};\n\\echo ${endOfAnswer}`);
    const answer = await waitFor(`the answer to “${sql}”`, () => {
      const printed = this.#psql.printed().slice(before);
      return printed.includes(endOfAnswer) ? printed : null;
    });
    const lines = answer.split('\n').filter((line) => line !== '' && line !== endOfAnswer && !isInternal(line));
    if (lines.length > 0) step.output = lines;
    return lines.join('\n');
  }
}

const endOfAnswer = 'end-of-answer';

/** The place in the source of the server, and the reason code, which only help its developers. */
const isInternal = (line: string): boolean => /^(LOCATION|DETAIL): /.test(line);
