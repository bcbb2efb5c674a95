/** A second stage beside the page's own, and two branches of a run on the two. */

import { timeText } from '../format';
import { spoken } from '../registry';

export const TWIN = spoken('twin', {
  close: 'Close the second stage',
  nobody: 'No leader',
  leads: (server: number, term: number) => `S${server} leads term ${term}`,
  broken: (property: string) => `${property} is violated`,
  options: {
    name: 'The same actions with the previous settings',
    now: (settings: string) => `Now: ${settings}`,
    before: (settings: string) => `Before: ${settings}`,
    switched: (name: string, on: boolean) => `${name} ${on ? 'on' : 'off'}`,
    rule: (rule: string, on: boolean) => `${on ? 'with' : 'without'} “${rule}”`,
    noSnapshots: 'no automatic snapshots',
    unchanged: 'Change a setting first.',
    replayed: (time: string) => `Replayed up to ${time} with the new setting.`,
    opened: 'Your actions and the timeline apply to both runs.',
  },
  branches: {
    name: (name: string) => `${name}, in sync with the branch on the page`,
    opened: (one: string, other: string) => `Your actions apply to “${one}”; “${other}” stays in sync. ≠ marks servers that differ.`,
    swap: 'Swap',
    swapTells: 'switch to the other branch: your actions apply to the first of the two',
    first: 'First difference:',
    /** Where the other one's first difference was done by hand. */
    notDone: 'Not done here. Instead:',
    goTo: (name: string, us: number) => `Go to the first difference of ${name}, at ${timeText(us)}`,
    nothing: 'no further events.',
    alike: (us: number) => `No event differs up to ${timeText(us)}.`,
    now: (servers: string) => `≠ Different at this moment: ${servers}`,
    servers: (names: string, aspects: string) => `${names}: ${aspects}`,
    same: 'At this moment all servers are the same.',
  },
});
