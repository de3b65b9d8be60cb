import styles from './drawing.module.css';

/** The class of every `svg` that holds a drawing. */
export const canvas: string | undefined = styles.canvas;
