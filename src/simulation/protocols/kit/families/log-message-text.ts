/** Builds the learner-facing labels for a message that carries a whole log. Only the log's last entry is named. */
export function describeLogMessage(values: readonly string[]): { readonly brief: string; readonly noun: string } {
  const lastValue = values.at(-1);
  if (lastValue === undefined) return { brief: 'empty log', noun: 'empty log' };
  return {
    brief: values.length === 1 ? `log ${lastValue}` : `log of ${values.length}`,
    noun: `log up to ${lastValue}`,
  };
}
