export type { DescribedStep, StepThroughView } from '../tools/explorer/output/step-view.ts';
