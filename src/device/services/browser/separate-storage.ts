/**
 * Whether this is the installed app on an Apple device. Links open in Safari, which doesn't share storage with the app.
 */
export const hasSeparateStorage = (): boolean => 'standalone' in navigator && navigator.standalone === true;
