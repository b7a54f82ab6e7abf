import { test } from 'node:test';
import { payBlindly } from './payments.js';

test('a customer pays', () => payBlindly('ann', 30));
