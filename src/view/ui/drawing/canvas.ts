import styles from './drawing.module.css';

/** The class for every `svg` element that contains a drawing. */
export const svgCanvasClass: string | undefined = styles.canvas;
