/**
 * Builds the learner-facing labels for a message that carries a whole replicated log. For example, `['x']` gives "log
 * x" (`brief`) and "log up to x" (`noun`), and `['x', 'y']` gives "log of 2" and "log up to y".
 */
export function describeLogMessage(values: readonly string[]): { readonly brief: string; readonly noun: string } {
  const lastValue = values.at(-1);
  if (lastValue === undefined) return { brief: 'empty log', noun: 'empty log' };
  return {
    brief: values.length === 1 ? `log ${lastValue}` : `log of ${values.length}`,
    noun: `log up to ${lastValue}`,
  };
}
