// @module-tag long

import { Engine } from '../../../src/contract/engine/engine.js';
import { hasEngine } from '../../support/agent/engine.js';
import { permissions } from './support/users-guarantees.js';

permissions(Engine.valkey(), !hasEngine('valkey'));
