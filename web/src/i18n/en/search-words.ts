/** The words of the commands in the search box. */

import { spoken } from '../registry';

export const SEARCH_WORDS = spoken('searchWords', {
  /** Other names of actions, by the id of their search result. */
  keywords: {
    'action:laboratory': 'histogram, figure 16, measure election times, experiment, downtime',
    'action:part': 'partition, network partition, split, cut the network',
    'action:add-server': 'node, new node, grow, scale out',
    'action:heal': 'reconnect, end the partition',
    'action:crash': 'stop a server, shut down',
    'action:restart': 'revive, recover, reboot',
    'action:propose': 'propose, put, set',
    'action:step-back': 'go back in time, rewind',
    'action:slower': 'slow motion, slow down, speed',
    'action:faster': 'fast forward, speed up',
    'action:present': 'full screen, fullscreen, presentation, slides, projector',
    'action:help': 'keyboard shortcuts, keys',
    'action:hunt': 'find a bug',
    'action:worksheet': 'worksheet, handout, exercise sheet, PDF',
    'action:open-trace': 'import, recording, own implementation',
  },
  worksheet: { name: 'Print a worksheet', about: 'the exercises of this lesson', needsLesson: 'Open a lesson first.' },
  view: 'show it',
  server: 'select it',
});
