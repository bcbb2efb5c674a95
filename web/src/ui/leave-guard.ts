/** The tab's one question before it is closed, reloaded or left for another site. */

const risks = new Set<() => boolean>();

/** Whether leaving would lose typed text. */
export const hasTextAtRisk = (): boolean => [...risks].some((isAtRisk) => isAtRisk());

function ask(event: BeforeUnloadEvent): void {
  if (hasTextAtRisk()) event.preventDefault();
}

/** Makes the browser ask whenever `isAtRisk` returns true. Returns the function that ends this. */
export function askBeforeLeaving(isAtRisk: () => boolean): () => void {
  risks.add(isAtRisk);
  addEventListener('beforeunload', ask);
  return () => void risks.delete(isAtRisk);
}
