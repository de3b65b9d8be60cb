/**
 * The laws ask for the same search many times: advice leads from one set-up to others, and many set-ups differ only in a
 * setting that a question's search does not read. Making each search once lets the whole sweep end in an hour or two.
 */
import type { createHarmFinder } from '#simulation/design/harm-finder.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { toKafkaConfig as kafkaConfigOf, toConsumerGroupConfig } from '#simulation/design/models/kafka/settings.ts';

type CreateFinder = typeof createHarmFinder;

/** Everything that decides the runs of one question. A test compares this with fresh searches. */
function inputOf(model: string, settings: SettingValues, question: string): unknown {
  if (model === 'postgresql' && question !== 'staleRead') return { ...settings, reads: null };
  if (model !== 'kafka') return settings;
  if (question === 'consumersStop') return toConsumerGroupConfig(settings);
  return question === 'writesStop' ? kafkaConfigOf(settings) : { ...kafkaConfigOf(settings), controllers: null };
}

/** Only the moves are remembered, so every set-up still tells and replays them with its own rules. */
export function withCachedSearches(create: CreateFinder): CreateFinder {
  const resultsByInput = new Map<string, Map<string, unknown>>();
  return (model, setUp) => {
    const finder = create(model, setUp);
    const resultsByQuestion = new Map<string, Map<string, unknown>>();

    function resultsOf(question: string): Map<string, unknown> {
      const input = JSON.stringify([model.id, question, inputOf(model.id, setUp.settings, question)]);
      const results = resultsByInput.get(input) ?? new Map<string, unknown>();
      resultsByInput.set(input, results);
      resultsByQuestion.set(question, results);
      return results;
    }

    function once<Result>(question: string, limits: readonly unknown[], search: () => Result): Result {
      const results = resultsByQuestion.get(question) ?? resultsOf(question);
      const key = [...limits, ...setUp.ruledOut].join();
      if (!results.has(key)) results.set(key, search());
      return results.get(key) as Result;
    }

    return {
      ...finder,
      find: (question, scope, most, only) =>
        once(question, [scope, most, only], () => finder.find(question, scope, most, only)),
      pairs: (question) => once(question, ['pairs'], () => finder.pairs(question)),
    };
  };
}
