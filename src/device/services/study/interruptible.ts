/** Screens can't import storage, so they get these from here. */
export { interruptibly, isInterrupted } from '#device/storage/interruptible.ts';
