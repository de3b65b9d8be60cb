/**
 * The version of the reducers that made the stored rows. Increase it with every change to a reducer, to `subjectsOf`,
 * to the order of events or to the shape of a row, so that the rows are rebuilt from the log when the app next opens.
 * It has a file of its own, so that reading rows does not load the reducers.
 */
export const projectionVersion = 19;
