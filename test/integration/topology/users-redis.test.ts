// @module-tag long
import { Engine } from '../../../src/contract/engine/engine.js';
import { passwords, permissions } from './support/users-guarantees.js';

permissions(Engine.redis());
passwords();
