import type { TemplateFacts } from '../../../src/constructs/agent/config-templates.js';

/** The settings for the configuration templates of three pods with one password and no TLS. */
export const TEMPLATE_FACTS: TemplateFacts = {
  masterName: 'mymaster',
  quorum: 2,
  holdsReplies: false,
  auth: { servers: true, sentinels: 'same' },
};
