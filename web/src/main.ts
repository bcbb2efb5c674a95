import { RaftPlaygroundElement } from './element/element';
// Nearly every lazy part needs this small module, which would otherwise tie them all to a larger script.
import './ui/adopt-styles';

const { customElements } = globalThis as Partial<Pick<typeof globalThis, 'customElements'>>;
if (!customElements?.get('raft-playground')) customElements?.define('raft-playground', RaftPlaygroundElement);
export { RaftPlaygroundElement as RaftPlayground };
