import type { Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { newToken } from '#device/storage/new-token.ts';
import { formatSyncFileName } from '#device/sync/file-names.ts';
import { MAX_APPENDABLE_FILE_CHARACTERS } from '#device/sync/sync-limits.ts';
import type { Pairing } from '#device/sync/pairing.ts';
import { importSyncKey, seal } from '#device/sync/sealing.ts';
import { generateSyncKey } from '#device/services/sync/sync-code.ts';
import { type FakeGitHub, startFakeGitHub } from '#tests/support/sync/fake-github.ts';
import { type BenchContext, measureInChromium } from './bench-run.ts';
import { buildBenchPage } from './build-page.ts';
import { measureBulkWrite } from './bulk-write.ts';
import { formatRoundedNumber, formatKilobytes, type BenchResult, median, formatBenchMs } from './measure.ts';
import type { PageBenches } from './page/page.ts';
import { measureCpuMs } from './cpu-time.ts';
import { parseBackupEvents, createYearLearnerBackup } from './year-learner.ts';

const DAY_MS = 86_400_000;
const REVIEWS_PER_DAY = 100;

/** Measures sync in Chromium against the fake GitHub, whose base64 makes it the dearest kind of storage. */
export async function* benchSync(bench: BenchContext): AsyncIterable<BenchResult> {
  const site = await buildBenchPage(bench.root, bench.folder, 'page');
  const history = parseBackupEvents(await createYearLearnerBackup(bench));
  const github = await startFakeGitHub();
  try {
    const pairing = await storageWith(github, history);
    yield* await measureBulkWrite(
      bench,
      site,
      `a new device joins ${formatRoundedNumber(history.length)} events`,
      async (page, url) => {
        await page.goto(url);
        return measureCpuMs(page, async () => {
          const received = await callIn(page)('runSync', 'quorum', pairing);
          assert(received === history.length, 'a new device receives the whole log');
        });
      },
    );
    yield* measureInChromium(site, async function* (browser, url) {
      const page = await browser.newPage();
      await page.goto(url);
      const grades = history.filter(({ kind }) => kind === 'cardGraded').map(bodyOf);
      yield* measureDays(page, github, pairing, grades, bench.effort.scale === 1 ? 6 : 1);
    });
  } finally {
    await github.stop();
  }
}

const callIn =
  (page: Page) =>
  <Name extends keyof PageBenches>(name: Name, ...given: Parameters<PageBenches[Name]>) =>
    page.evaluate(([called, values]) => Reflect.get(globalThis, 'benches')[called](...values), [
      name,
      given as unknown[],
    ] as const) as ReturnType<PageBenches[Name]>;

/** Within six days, a device's open file fills up once, so the dearest day is among them. */
async function* measureDays(
  page: Page,
  github: FakeGitHub,
  pairing: Pairing,
  grades: readonly EventBody[],
  days: number,
): AsyncIterable<BenchResult> {
  const call = callIn(page);
  const trafficOf = async (device: string) => {
    github.requests.length = 0;
    await call('runSync', device, pairing);
    return { requests: [...github.requests], bytes: github.requests.reduce((sum, { bytes }) => sum + bytes, 0) };
  };

  await trafficOf('phone');
  const { requests } = await trafficOf('phone');
  yield {
    what: 'requests when nothing is new, with CORS checks',
    measured: formatRoundedNumber(requests.length),
    budget: '≤ 2',
  };

  const end = Date.now();
  const gradesOf = (day: number) => grades.slice(day * REVIEWS_PER_DAY, (day + 1) * REVIEWS_PER_DAY);
  const grade = grades[0] as EventBody;
  const duringFirst = await call('gradeDuringSync', 'laptop', pairing, grade, end);
  const sent: number[] = [];
  const received: number[] = [];
  for (let day = 1; day <= days; day++) {
    await call('study', 'phone', gradesOf(day), end + day * DAY_MS);
    sent.push((await trafficOf('phone')).bytes);
    received.push((await trafficOf('laptop')).bytes);
  }
  yield {
    what: `bodies sent and read for a day of ${REVIEWS_PER_DAY} reviews, at most`,
    measured: formatKilobytes(Math.max(...sent)),
    budget: '≤ 100 KB',
  };
  yield { what: '  on the other device', measured: formatKilobytes(Math.max(...received)), budget: '≤ 100 KB' };

  await call('study', 'phone', gradesOf(0), end + (days + 1) * DAY_MS);
  await trafficOf('phone');
  const duringDay = await call('gradeDuringSync', 'laptop', pairing, grade, end + (days + 2) * DAY_MS);
  const spread = (times: readonly number[]) => `${formatBenchMs(median(times))} · ${formatBenchMs(Math.max(...times))}`;
  yield {
    what: 'a grade while a day comes in, median · slowest',
    measured: spread(duringDay),
    budget: '≤ 150 ms',
  };
  yield {
    what: '  while the whole log comes to a device that has cards',
    measured: spread(duringFirst),
    budget: '≤ 150 ms',
  };
}

function bodyOf(event: LogEvent): EventBody {
  const head = ['id', 'device', 'seq', 'at', 'offset', 'tick'];
  return Object.fromEntries(Object.entries(event).filter(([name]) => !head.includes(name))) as EventBody;
}

/** A repository as daily use leaves it, with many small files. */
async function storageWith(github: FakeGitHub, history: readonly LogEvent[]): Promise<Pairing> {
  const pairing = { access: (await github.newStorage()).access, key: generateSyncKey() };
  const key = await importSyncKey(pairing.key);
  const device = newToken();
  const files = [...github.repositories.values()].at(-1);
  const texts = [''];
  for (const event of history) {
    if ((texts.at(-1)?.length ?? 0) >= MAX_APPENDABLE_FILE_CHARACTERS) texts.push('');
    texts[texts.length - 1] += `${JSON.stringify(event)}\n`;
  }
  for (const [index, text] of texts.entries()) {
    const name = formatSyncFileName({ keyId: key.id, device, number: index + 1 });
    files?.set(`quorum/${name}`, Buffer.from(await seal(key, name, text)));
  }
  return pairing;
}
