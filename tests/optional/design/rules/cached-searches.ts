/**
 * The property tests repeat the same search many times, because advice leads from one configuration to others, and many
 * configurations differ only in a setting that a question's search doesn't read. With this cache, the full sweep
 * finishes in an hour or two.
 */
import type { createHarmFinder } from '#optional/design/rules/harm-finder.ts';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { toKafkaConfig as kafkaConfigOf, toConsumerGroupConfig } from '#optional/design/rules/models/kafka/settings.ts';

type CreateFinder = typeof createHarmFinder;

/** Returns everything that affects a question's search. A test checks this against uncached searches. */
function getSearchInput(model: string, settings: SettingValues, question: string): unknown {
  // A setting is replaced with `null` where the search doesn't read it, so that those configurations share a cache
  // entry.
  if (model === 'postgresql' && question !== 'staleRead') return { ...settings, reads: null };
  if (model !== 'kafka') return settings;
  if (question === 'consumersStop') return toConsumerGroupConfig(settings);
  return question === 'writesStop' ? kafkaConfigOf(settings) : { ...kafkaConfigOf(settings), controllers: null };
}

/** Only the moves are cached, so each configuration still narrates and replays them with its own rules. */
export function withCachedSearches(createFinder: CreateFinder): CreateFinder {
  const resultsByInput = new Map<string, Map<string, unknown>>();
  return (model, config) => {
    const finder = createFinder(model, config);
    const resultsByQuestion = new Map<string, Map<string, unknown>>();

    function openResultCache(question: string): Map<string, unknown> {
      const input = JSON.stringify([model.id, question, getSearchInput(model.id, config.settings, question)]);
      const results = resultsByInput.get(input) ?? new Map<string, unknown>();
      resultsByInput.set(input, results);
      resultsByQuestion.set(question, results);
      return results;
    }

    function searchOnce<Result>(question: string, limits: readonly unknown[], search: () => Result): Result {
      const results = resultsByQuestion.get(question) ?? openResultCache(question);
      const key = [...limits, ...config.ruledOut].join();
      if (!results.has(key)) results.set(key, search());
      return results.get(key) as Result;
    }

    return {
      ...finder,
      find: (question, scope, maxFaults, onlyKind) =>
        searchOnce(question, [scope, maxFaults, onlyKind], () => finder.find(question, scope, maxFaults, onlyKind)),
      findFaultPairs: (question) => searchOnce(question, ['pairs'], () => finder.findFaultPairs(question)),
    };
  };
}
