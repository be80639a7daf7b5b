// The entry point of plot.js, which only a page with charts loads.

import { drawSheet } from './draw-sheet.ts';

globalThis.drawCharts = drawSheet;
