import { describeLibrary } from '../support/describe-library.ts';

describeLibrary('parts');
