/** In a simulation, the clients 0 and 1 are the user's. */
export function clientName(client: number, isRecorded: boolean): string {
  return (isRecorded ? undefined : ['You', 'Your client'][client]) ?? `Client ${client}`;
}
