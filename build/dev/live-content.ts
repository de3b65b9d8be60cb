import { fork } from 'node:child_process';
import { join } from 'node:path';
import { EMPTY_COMPILED_COURSE, type CompiledCourse } from '#authoring/build-content.ts';
import type { ContentCheckMessage, ContentCheckResult } from './check-on-request.ts';

/** The course on the dev server, which is recompiled as its author edits it. */
export interface LiveContent {
  /**
   * Resolves to the latest version that compiled, or an empty course if none has. It waits for the checker process's
   * first message.
   */
  readonly current: () => Promise<CompiledCourse>;
  /** Checks the course again. Any saves during a check trigger one more check after it. */
  readonly refresh: () => void;
  readonly close: () => void;
}

export interface LiveContentListeners {
  /**
   * `previousCourse` is `undefined` if this is the checker's first message. Every request has waited for that message,
   * so no page is stale.
   */
  readonly onCompiled: (course: CompiledCourse, previousCourse: CompiledCourse | undefined) => void;
  /**
   * Called when a check finishes, or if the checker process stops unexpectedly. If a file changed during a check, that
   * result is dropped, because its issues may already be fixed.
   */
  readonly onVerdict: (verdict: ContentCheckResult) => void;
}

/** Starts the checker, a child process that compiles and checks the course now and after each `refresh`. */
export function startLiveContent(root: string, { onCompiled, onVerdict }: LiveContentListeners): LiveContent {
  const checkerScript = join(import.meta.dirname, 'check-on-request.ts');
  const checker = fork(checkerScript, { cwd: root, execArgv: [], serialization: 'advanced' });
  // 'outdated' means that a file changed during the current check, so another check has to follow.
  let state: 'idle' | 'checking' | 'outdated' = 'checking';
  let latestCourse: CompiledCourse | undefined;
  const firstMessage = new Promise((resolve) => checker.once('message', resolve).once('exit', resolve));

  const ask = (): void => {
    state = 'checking';
    checker.send('check');
  };
  checker.on('message', (message: ContentCheckMessage) => {
    if ('compiled' in message) {
      const previousCourse = latestCourse;
      latestCourse = message.compiled;
      return onCompiled(latestCourse, previousCourse);
    }
    // This message is the check's result. If nothing has compiled yet, serve an empty course.
    latestCourse ??= EMPTY_COMPILED_COURSE;
    if (state === 'outdated') return ask();
    state = 'idle';
    onVerdict(message);
  });
  checker.on('exit', () => {
    // Never return to 'idle', so that `refresh` doesn't send a message to the dead process.
    state = 'checking';
    if (!checker.killed) {
      onVerdict({ report: 'The content check has stopped, so restart the server.', isCompiled: false });
    }
  });

  return {
    current: () => firstMessage.then(() => latestCourse ?? EMPTY_COMPILED_COURSE),
    refresh: () => {
      if (state === 'idle') ask();
      else state = 'outdated';
    },
    close: () => void checker.kill(),
  };
}
