// @module-tag long

import { Engine } from '../../../src/contract/engine/engine.js';
import { hasEngine } from '../../support/agent/engine.js';
import { rights } from './support/users-promises.js';

rights(Engine.valkey(), !hasEngine('valkey'));
