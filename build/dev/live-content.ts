import { fork } from 'node:child_process';
import { join } from 'node:path';
import { EMPTY_COMPILED_COURSE, type CompiledCourse } from '#authoring/build-content.ts';
import type { ContentCheckMessage, ContentCheckResult } from './check-on-request.ts';

/** The course while somebody is writing it. */
export interface LiveContent {
  /** The last version that could be compiled. It waits for the first answer. */
  readonly current: () => Promise<CompiledCourse>;
  /** Checks the course again. Saves that happen during a check lead to one more check after it. */
  readonly refresh: () => void;
  readonly close: () => void;
}

export interface LiveContentListeners {
  /** `before` is absent for the first answer, which every request has waited for. */
  readonly onCompiled: (now: CompiledCourse, before: CompiledCourse | undefined) => void;
  /** It is called only if no file has changed during the check, so it never hears of faults that are mended. */
  readonly onVerdict: (verdict: ContentCheckResult) => void;
}

export function startLiveContent(root: string, { onCompiled, onVerdict }: LiveContentListeners): LiveContent {
  const command = join(import.meta.dirname, 'check-on-request.ts');
  const checker = fork(join(import.meta.dirname, '../run.mjs'), [command], {
    cwd: root,
    execArgv: [],
    serialization: 'advanced',
  });
  let state: 'idle' | 'checking' | 'outdated' = 'checking';
  let latest: CompiledCourse | undefined;
  const firstAnswer = new Promise((resolve) => checker.once('message', resolve).once('exit', resolve));

  const ask = (): void => {
    state = 'checking';
    checker.send('check');
  };
  checker.on('message', (answer: ContentCheckMessage) => {
    if ('compiled' in answer) {
      const before = latest;
      latest = answer.compiled;
      return onCompiled(latest, before);
    }
    latest ??= EMPTY_COMPILED_COURSE;
    if (state === 'outdated') return ask();
    state = 'idle';
    onVerdict(answer);
  });
  checker.on('exit', () => {
    state = 'checking';
    if (!checker.killed) {
      onVerdict({ report: 'The content check has stopped, so restart the server.', isCompiled: false });
    }
  });

  return {
    current: () => firstAnswer.then(() => latest ?? EMPTY_COMPILED_COURSE),
    refresh: () => {
      if (state === 'idle') ask();
      else state = 'outdated';
    },
    close: () => void checker.kill(),
  };
}
