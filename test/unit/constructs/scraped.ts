import { Network } from '../../../src/index.js';

/** A network that admits Prometheus, which every topology with a monitor needs. */
export const SCRAPED = Network.clients({ metrics: { namespaces: ['monitoring'] } });
export const SCRAPED_YAML = 'network: { metrics: { namespaces: [monitoring] } }\n';
