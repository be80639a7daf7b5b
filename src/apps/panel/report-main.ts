// The entry point for HTML reports. It shows the report whose data the page contains, if there is one.

import 'uplot/dist/uPlot.min.css';
import './panel.css';
import './runs/runs.css';
import './system/system.css';
import './shared/story-steps.css';
import './stage/stage.css';
import './stage/pictures.css';
import './stage/marks.css';
import './stage/load/load.css';
import './stage/robustness/robustness.css';
import './stage/components/components.css';
import './stage/figure/figure.css';
import './stage/decisions/decisions.css';
import './stage/copies/copies.css';
import './stage/members/members.css';
import './stage/spread/spread.css';
import './stage/served/served.css';
import './stage/workers/workers.css';
import './stage/timeline/timeline.css';
import './frame/frame.css';
import './compare/compare.css';
import './report.css';
import './violation.css';
import { showReport } from './report.ts';

const data = document.getElementById('report-data')?.textContent;
if (data) showReport(document.getElementById('app') as HTMLElement, JSON.parse(data));
