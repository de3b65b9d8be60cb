/**
 * The version of the reducers that produced the stored rows. Increment it whenever you add a kind of event, or change a
 * reducer, `getEventSubjects`, the order of events or the shape of a row, so that the rows are rebuilt from the log when
 * the app next opens. It's in its own file so that reading rows doesn't load the reducers.
 */
export const projectionVersion = 28;
