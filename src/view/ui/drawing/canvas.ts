import styles from './drawing.module.css';

/** The class of every `svg` that holds a drawing. */
export const svgCanvasClass: string | undefined = styles.canvas;
