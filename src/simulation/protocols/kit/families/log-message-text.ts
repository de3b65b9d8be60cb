/** What learners read about a message that carries a whole log. Of a longer log, only the last entry is named. */
export function describeLogMessage(values: readonly string[]): { readonly brief: string; readonly noun: string } {
  const last = values.at(-1);
  if (last === undefined) return { brief: 'empty log', noun: 'empty log' };
  return { brief: values.length === 1 ? `log ${last}` : `log of ${values.length}`, noun: `log up to ${last}` };
}
