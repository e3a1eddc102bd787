import { Engine, Profile } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

const engine = (props: object) => Engine.of({ kind: 'redis', version: '8.2.2', ...props });

export const ENGINE: readonly Refusal[] = [
  {
    fault: 'Redis 7.0',
    props: { engine: Engine.redis('7.0.15') },
    path: ['engine', 'version'],
    message: /must be redis 7\.4 or newer, got 7\.0\.15/,
  },
  {
    fault: 'the durable profile on Redis 7.2',
    props: { engine: Engine.redis('7.2.11-alpine'), profile: Profile.DURABLE },
    path: ['engine', 'version'],
    message: /must be redis 7\.4 or newer in the durable profile, got 7\.2\.11/,
  },
  {
    fault: 'Valkey 7.2',
    props: { engine: Engine.valkey('7.2.8') },
    path: ['engine', 'version'],
    message: /must be valkey 8\.0 or newer/,
  },
  {
    fault: 'a tag without a version',
    props: { engine: Engine.redis('latest') },
    path: ['engine', 'version'],
    message: /must have a version number such as 7\.4\.0, got 'latest'/,
  },
  {
    fault: 'an image with a tag',
    props: { engine: engine({ image: 'registry.example:5000/redis:8' }) },
    path: ['engine', 'image'],
    message: /without a tag or digest/,
  },
  {
    fault: 'a truncated digest',
    props: { engine: engine({ digest: 'sha256:abc' }) },
    path: ['engine', 'digest'],
    message: /64 lower-case hexadecimal digits, got 'sha256:abc'/,
  },
];
