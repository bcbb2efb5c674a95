/** Python's syntax for the editor. It is fetched only when Python is chosen. */

import { python } from '@codemirror/lang-python';
import type { Extension } from '@codemirror/state';

export const PYTHON: Extension = python();
