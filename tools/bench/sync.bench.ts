import type { Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { newToken } from '#device/storage/new-token.ts';
import { formatSyncFileName } from '#optional/sync/worker/file-names.ts';
import { MAX_APPENDABLE_FILE_CHARACTERS } from '#optional/sync/worker/sync-limits.ts';
import type { Pairing } from '#optional/sync/worker/pairing.ts';
import { importSyncKey, seal } from '#optional/sync/worker/sealing.ts';
import { generateSyncKey } from '#optional/sync/services/sync-code.ts';
import { type FakeGitHub, startFakeGitHub } from '#tests/optional/sync/support/fake-github.ts';
import { type BenchContext, measureInChromium } from './bench-run.ts';
import { buildBenchPage } from './build-page.ts';
import { measureBulkWrite } from './bulk-write.ts';
import { formatRoundedNumber, formatKilobytes, type BenchResult, median, formatBenchMs } from './measure.ts';
import type { PageBenches } from './page/page.ts';
import { measureCpuMs } from './cpu-time.ts';
import { THIS_VERSION_NAME } from './versions.ts';
import { parseBackupEvents, createYearLearnerBackup } from './year-learner.ts';

const DAY_MS = 86_400_000;
const REVIEWS_PER_DAY = 100;

/**
 * Measures sync in Chromium against the fake GitHub, whose base64 encoding makes it the most expensive kind of remote.
 */
export async function* benchSync(bench: BenchContext): AsyncIterable<BenchResult> {
  const siteFolder = await buildBenchPage(bench.root, bench.tempFolder, 'page');
  const history = parseBackupEvents(await createYearLearnerBackup(bench.root, bench.effort.scale));
  const github = await startFakeGitHub();
  try {
    const pairing = await createRepositoryWithHistory(github, history);
    yield* await measureBulkWrite(
      bench,
      [{ name: THIS_VERSION_NAME, root: siteFolder }],
      `a new device joins ${formatRoundedNumber(history.length)} events`,
      async (page, url) => {
        await page.goto(url);
        const writeMs = await measureCpuMs(page, async () => {
          const received = await createPageCaller(page)('runSync', 'quorum', pairing);
          assert(received === history.length, 'a new device receives the whole log');
        });
        return { writeMs };
      },
    );
    yield* measureInChromium(siteFolder, async function* (browser, url) {
      const page = await browser.newPage();
      await page.goto(url);
      const grades = history.filter(({ kind }) => kind === 'cardGraded').map(toEventBody);
      // Six days cover the most expensive day (see `measureDays`).
      yield* measureDays(page, github, pairing, grades, bench.effort.scale === 1 ? 6 : 1);
    });
  } finally {
    await github.stop();
  }
}

/** Returns a helper for calling the functions that `page/page.ts` exposes in the page. */
const createPageCaller =
  (page: Page) =>
  <Name extends keyof PageBenches>(name: Name, ...args: Parameters<PageBenches[Name]>) =>
    page.evaluate(([functionName, functionArgs]) => Reflect.get(globalThis, 'benches')[functionName](...functionArgs), [
      name,
      args as unknown[],
    ] as const) as ReturnType<PageBenches[Name]>;

/**
 * Measures the traffic of daily syncs between a phone and a laptop, and how much a sync delays saving a grade. A
 * device's current sync file fills up once in any six days, so measuring six days covers the most expensive day.
 */
async function* measureDays(
  page: Page,
  github: FakeGitHub,
  pairing: Pairing,
  grades: readonly EventBody[],
  days: number,
): AsyncIterable<BenchResult> {
  const callInPage = createPageCaller(page);
  const measureSyncTraffic = async (device: string) => {
    github.requests.length = 0;
    await callInPage('runSync', device, pairing);
    return { requests: [...github.requests], bytes: github.requests.reduce((sum, { bytes }) => sum + bytes, 0) };
  };

  // The phone's first sync downloads the whole log, so its second one finds nothing new.
  await measureSyncTraffic('phone');
  const { requests } = await measureSyncTraffic('phone');
  yield {
    what: 'requests when nothing is new, with CORS checks',
    measured: formatRoundedNumber(requests.length),
    budget: '≤ 4',
  };

  const historyEndMs = Date.now();
  const getGradesForDay = (day: number) => grades.slice(day * REVIEWS_PER_DAY, (day + 1) * REVIEWS_PER_DAY);
  const grade = grades[0] as EventBody;
  const timesDuringFirstSync = await callInPage('gradeDuringSync', 'laptop', pairing, grade, historyEndMs);
  const sentBytes: number[] = [];
  const receivedBytes: number[] = [];
  for (let day = 1; day <= days; day++) {
    await callInPage('study', 'phone', getGradesForDay(day), historyEndMs + day * DAY_MS);
    sentBytes.push((await measureSyncTraffic('phone')).bytes);
    receivedBytes.push((await measureSyncTraffic('laptop')).bytes);
  }
  yield {
    what: `bodies sent and read for a day of ${REVIEWS_PER_DAY} reviews, at most`,
    measured: formatKilobytes(Math.max(...sentBytes)),
    budget: '≤ 100 KB',
  };
  yield { what: '  on the other device', measured: formatKilobytes(Math.max(...receivedBytes)), budget: '≤ 100 KB' };

  await callInPage('study', 'phone', getGradesForDay(0), historyEndMs + (days + 1) * DAY_MS);
  await measureSyncTraffic('phone');
  const timesDuringDailySync = await callInPage(
    'gradeDuringSync',
    'laptop',
    pairing,
    grade,
    historyEndMs + (days + 2) * DAY_MS,
  );
  const formatMedianAndMax = (times: readonly number[]) =>
    `${formatBenchMs(median(times))} · ${formatBenchMs(Math.max(...times))}`;
  yield {
    what: 'a grade while a day comes in, median · slowest',
    measured: formatMedianAndMax(timesDuringDailySync),
    budget: '≤ 150 ms',
  };
  yield {
    what: '  while the whole log comes to a device that has cards',
    measured: formatMedianAndMax(timesDuringFirstSync),
    budget: '≤ 150 ms',
  };
}

function toEventBody(event: LogEvent): EventBody {
  const headFields = ['id', 'device', 'seq', 'at', 'offset', 'tick'];
  return Object.fromEntries(Object.entries(event).filter(([name]) => !headFields.includes(name))) as EventBody;
}

/** Creates a repository that holds these events in many small files, as daily use would leave it. */
async function createRepositoryWithHistory(github: FakeGitHub, history: readonly LogEvent[]): Promise<Pairing> {
  const pairing = { access: (await github.newStorage()).access, key: generateSyncKey() };
  const key = await importSyncKey(pairing.key);
  const device = newToken();
  // `newStorage` has just created this repository, so it's the last one.
  const repositoryFiles = [...github.repositories.values()].at(-1);
  const fileTexts = [''];
  for (const event of history) {
    if ((fileTexts.at(-1)?.length ?? 0) >= MAX_APPENDABLE_FILE_CHARACTERS) fileTexts.push('');
    fileTexts[fileTexts.length - 1] += `${JSON.stringify(event)}\n`;
  }
  for (const [index, text] of fileTexts.entries()) {
    const name = formatSyncFileName({ keyId: key.id, device, number: index + 1 });
    repositoryFiles?.set(`quorum/${name}`, Buffer.from(await seal(key, name, text)));
  }
  return pairing;
}
