// The entry point for the editor's panel. It can show a report too, so that the extension needs no second copy of the drawing code.

import './report-main.ts';
import './proof/proof.css';
import './running/running.css';
import './steps.css';

if (document.getElementById('app')?.dataset.host === 'trace') void import('./trace-editor.ts');
else if (document.getElementById('report-data') === null) void import('./editor.ts');
