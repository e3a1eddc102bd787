// @module-tag long

import { hasEngine } from '../../../src/cli/rehearse/binaries.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { rights } from './support/users-promises.js';

rights(Engine.valkey(), !hasEngine('valkey', process.env.PATH ?? ''));
